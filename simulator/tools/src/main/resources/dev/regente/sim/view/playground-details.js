/** The viewer with the same run, as an embedded page: lanes, causes, states. */
class Details {
  constructor(element, onClose) {
    this.element = element;
    this.onClose = onClose;
  }

  get open() { return !this.element.hidden; }

  /** Shows a trace with this event selected. */
  async show(trace, event) {
    this.shown = trace;
    this.tell = null; // until the viewer has loaded
    this.frame = document.createElement("iframe");
    this.frame.title = Words.get("playground").details;
    const loaded = new Promise(done => { this.frame.onload = done; });
    this.frame.srcdoc = await RunTrace.unpack(document.getElementById("viewer"));
    this.element.replaceChildren(this.frame);
    this.element.hidden = false;
    await loaded;
    this.tell = this.frame.contentWindow.regente.show;
    // its toolbar replaces the one of this page
    const bar = Inspector.el("div", "bar");
    this.back = Inspector.el("button", "wide");
    this.back.type = "button";
    this.back.id = "leave";
    this.back.addEventListener("click", this.onClose);
    bar.append(this.back);
    this.frame.contentDocument.querySelector("header").prepend(bar);
    this.frame.contentDocument.addEventListener("keydown", event => { if (event.key === "Escape" && event.target.tagName !== "INPUT") this.onClose(); });
    this.speak(event);
    this.frame.focus();
  }

  /** Applies the language and colours of the surrounding page. */
  speak(event) {
    if (!this.open || !this.tell) return;
    this.back.textContent = "← " + Words.get("playground").picture;
    this.tell(this.shown, event ?? this.frame.contentWindow.regente.selected, {language: Words.language, dark: document.documentElement.dataset.theme === "dark"});
  }

  close() {
    this.element.hidden = true;
    this.element.replaceChildren();
    this.frame = null;
  }
}
