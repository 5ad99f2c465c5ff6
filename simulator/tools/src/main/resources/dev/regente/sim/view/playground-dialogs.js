/** The dialogs of the playground: opening scenarios and runs, sharing a run, help. */
class PlaygroundDialogs {
  /** The milliseconds at which scenarios begin to play: shortly before their point. */
  static BEGIN = {"principal-returns": 24800, "minority-leader": 9800, "two-servers-and-a-database": 2800};

  constructor(page) {
    this.page = page;
    this.bundled = Sharing.bundled;
  }

  button(parent, text, how, small) {
    const button = Inspector.el("button", "", text);
    button.type = "button";
    if (small) button.append(Inspector.el("small", "", small));
    button.addEventListener("click", how);
    parent.append(button);
    return button;
  }

  begin(id, title) {
    const dialog = document.getElementById(id), heading = Inspector.el("h2", "", title);
    heading.id = id + "-title";
    dialog.setAttribute("aria-labelledby", heading.id);
    dialog.replaceChildren(heading);
    return dialog;
  }

  /** Opens the dialog. The close button is added last, so that the first choice gets the focus. */
  show(dialog) {
    const close = this.button(dialog, "✕", () => dialog.close());
    close.className = "close";
    close.setAttribute("aria-label", Words.get("close"));
    dialog.showModal();
  }

  /** Returns the title of a scenario in the language of the page, or its file name if it has none. */
  static title(name, yaml) { return ScenarioTitles.of((/^name: *["']?(.+?)["']? *$/m.exec(yaml) || [null, name])[1]); }

  scenarios() {
    const words = Words.get("playground"), dialog = this.begin("scenarios", words.scenariosTitle);
    const open = async request => {
      told.textContent = words.busy;
      try { await this.page.open(await request); dialog.close(); } catch (error) {
        told.replaceChildren(...error.message.split("\n").map(line => Inspector.el("span", "", line)));
        told.scrollIntoView({block: "nearest"});
      }
    };
    dialog.append(Inspector.el("h3", "", words.begin));
    const cards = Inspector.el("div", "cards");
    this.button(cards, words.own, () => open({yaml: Setup.own()}), words.ownText).dataset.name = "own";
    for (const name in words.stories) {
      if (Object.hasOwn(this.bundled, name)) this.button(cards, words.stories[name][0], () => open({yaml: this.bundled[name], whole: true, time: PlaygroundDialogs.BEGIN[name]}), words.stories[name][1]).dataset.name = name;
    }
    const tasks = Inspector.el("div", "cards");
    for (const id in Challenge.ALL) this.button(tasks, words.challenges[id][0], () => open({yaml: Challenge.yaml(id), whole: true, challenge: true}), words.challenges[id][1]).dataset.name = id;
    const every = Inspector.el("select"), heading = Inspector.el("h3", "", words.allOf);
    every.setAttribute("aria-label", words.allOf);
    every.append(new Option("…", ""));
    for (const name in this.bundled) every.append(new Option(PlaygroundDialogs.title(name, this.bundled[name]), name));
    every.addEventListener("change", () => { if (every.value) { area.value = this.bundled[every.value]; area.scrollTop = 0; open({yaml: area.value, whole: true}); } });
    const area = Inspector.el("textarea"), told = Inspector.el("p", "bad"), row = Inspector.el("div", "row");
    area.setAttribute("aria-label", words.paste);
    area.spellcheck = false;
    told.setAttribute("role", "alert");
    this.button(row, words.open, () => open(Sharing.read(area.value))).id = "open";
    const file = Inspector.el("input");
    file.type = "file";
    file.hidden = true;
    file.addEventListener("change", () => { if (file.files[0]) open(file.files[0].text().then(Sharing.read)); });
    this.button(row, words.file, () => file.click());
    dialog.append(cards, Inspector.el("h3", "", words.challengesTitle), tasks, heading, every, Inspector.el("h3", "", words.paste), area, told, row, file);
    this.show(dialog);
  }

  share() {
    const words = Words.get("playground"), {page} = this, dialog = this.begin("share", words.shareTitle);
    const cards = Inspector.el("div", "cards"), told = Inspector.el("p", "");
    told.setAttribute("role", "status");
    const tell = async job => {
      try { told.className = ""; told.textContent = await job(); } catch (error) { told.className = "bad"; told.textContent = Words.fill(words.failed, [error.message]); }
    };
    const name = (page.run.film.head.name || "run").normalize("NFD").replace(/[^\p{L}\p{N}]+/gu, "-").replace(/^-+|-+$/g, "") || "run";
    const kept = () => page.run.shareable(page.time);
    if (!document.body.dataset.token) {
      this.button(cards, words.link, () => tell(async () => { await Sharing.copy(await Sharing.link(kept())); return words.linked; }), Sharing.address().startsWith("file:") ? words.linkHere : words.linkText).dataset.keep = "link";
      this.button(cards, words.page, () => tell(async () => { Sharing.save(name + ".html", Sharing.pageWith(kept()), "text/html"); return Words.fill(words.saved, [name + ".html"]); }), words.pageText).dataset.keep = "page";
    }
    this.button(cards, words.text, () => tell(async () => { await Sharing.copy(Sharing.text(kept())); return words.copied; }), words.textText).dataset.keep = "text";
    this.button(cards, words.file2, () => tell(async () => {
      told.textContent = words.busy;
      const state = await page.save();
      if (state.file) Sharing.save(state.file.name, state.file.text, "text/plain");
      return Words.fill(words.saved, [state.saved || state.file.name]) + (state.fingerprint ? " " + Words.fill(words.fingerprint, [state.fingerprint]) : "");
    }), words.fileText).dataset.keep = "run";
    dialog.append(cards, told);
    this.show(dialog);
  }

  help() {
    const words = Words.get("playground"), dialog = this.begin("help", words.help), table = Inspector.el("table");
    for (const [keys, text] of words.keys) {
      const row = Inspector.el("tr"), cell = Inspector.el("td");
      cell.append(Inspector.el("kbd", "", keys));
      row.append(cell, Inspector.el("td", "", text));
      table.append(row);
    }
    dialog.append(Inspector.el("p", "", words.helpText), table);
    this.show(dialog);
  }
}
