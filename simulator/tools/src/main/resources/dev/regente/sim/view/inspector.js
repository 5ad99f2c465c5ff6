/** The panel beside the picture: describes one event, and the state of a node with the changes by this event. */
class Inspector {
  constructor(viewer, event, state) {
    this.viewer = viewer;
    this.event = event;
    this.state = state;
    this.lane = null; // null means the node of the event
    this.everything = false;
  }

  static el(name, className, text) {
    const element = document.createElement(name);
    if (className) element.className = className;
    if (text !== undefined) element.textContent = text;
    return element;
  }

  /** Describes an event in a sentence. */
  static sentence(e) {
    const kind = Explained.own(Words.get("kind"), e.kind) || e.kind;
    const message = e.message;
    const what = ["crashed", "paused", "network", "disk", "node", "dropped"].includes(e.kind) ? Words.world(e.what || "") : e.what || "";
    const text = message ? Words.fill(kind, [message.type, message.from, what]) : Words.fill(kind, [what]);
    return (e.node === undefined ? "" : "n" + e.node + " ") + text;
  }

  /** Returns the most important fact of an event: a lead that begins or ends, rather than the timer that caused it. */
  static headline(e) {
    const notices = e.notices || [], decisive = notices.find(each => /^(Elected|Revoked|Halted)\[/.test(each)) || notices.find(each => each.startsWith("Suspected["));
    return decisive ? "n" + e.node + " " + Words.notice(decisive) : Inspector.sentence(e);
  }

  /** Formats an event for the list: what happened, its effects, and lost messages. */
  static line(e) {
    const told = (e.explained || []).map(why => Explained.text(why));
    const notices = (e.notices || []).filter(notice => !notice.startsWith("LeadUntil")).map(Words.notice);
    const gone = (e.sent || []).filter(s => RunTrace.LOST.has(s.fate) || s.fate === "corrupted").map(s => s.type + " → n" + s.to + " " + Words.get("lost"));
    const untraced = (e.sent || []).filter(s => s.fate === "untraced").map(s => s.type + " → n" + s.to + " (" + Words.get("fate").untraced + ")");
    return [Inspector.sentence(e).replace(/^n\d+ /, ""), ...told, ...notices, ...gone, ...untraced].join(" · ");
  }

  /** Returns the text that a search uses: the list entry and the values in the trace. */
  static searched(e) {
    const raw = [e.kind, e.part, e.what, e.threw, e.message && e.message.text, ...(e.notices || []), ...(e.sent || []).map(s => "→ n" + s.to + " " + (s.text || s.type)), ...(e.explained || []).map(why => Object.values(why).join(" "))];
    return [e.node === undefined ? "–" : "n" + e.node, Words.seconds(e.at), Inspector.line(e), ...raw].filter(each => each).join(" ").toLowerCase();
  }

  link(parent, text, index) {
    const a = Inspector.el("a", "", text);
    a.tabIndex = 0;
    a.addEventListener("click", () => this.viewer.select(index));
    a.addEventListener("keydown", key => { if (key.key === "Enter") this.viewer.select(index); });
    parent.append(a);
  }

  show(i) {
    const {el} = Inspector, t = this.viewer.trace;
    this.event.replaceChildren(el("h2", "", Words.get("event")));
    if (i < 0) return;
    const e = t.event(i), m = t.m, out = this.event;
    const where = el("div", "where", "#" + e.event + " / " + Words.number(t.size) + " · " + Words.seconds(e.at) + (e.part ? " · " + e.part : ""));
    const headline = Inspector.headline(e), sentence = Inspector.sentence(e);
    out.append(where, el("div", "what", headline));
    if (headline !== sentence) out.append(el("div", "how", sentence.replace(/^n\d+ /, "")));
    const elected = (e.notices || []).some(each => each.startsWith("Elected["));
    const reason = elected ? new Story(t).why(i, t.lane[i]) : "";
    if (reason) out.append(el("div", "why", reason));
    for (const v of t.violations) {
      if (v.index === i) out.append(el("div", v.finding ? "fact" : "bad", Words.get(v.finding ? "finding" : "violated") + ": " + v.violation + (v.node !== undefined ? " (n" + v.node + ")" : "") + " · " + Words.detail(v)));
    }
    if (e.threw) out.append(el("div", "bad", Words.get("threw") + ": " + e.threw));
    if (e.message) {
      const raw = el("div", "raw", e.message.text + " ");
      const k = t.messageAt[i];
      if (k >= 0 && m.send[k] >= 0) this.link(raw, "← #" + t.eventNumber[m.send[k]], m.send[k]);
      if (k >= 0 && m.fate[k]) raw.append(" (" + (Explained.own(Words.get("fate"), m.fate[k]) || m.fate[k]) + ")");
      out.append(raw);
    }
    for (const why of e.explained || []) {
      out.append(el("div", "why", Explained.text(why)));
    }
    const notices = e.notices || [], telling = notices.filter(notice => !notice.startsWith("LeadUntil"));
    for (const notice of telling.length ? telling : notices) {
      const text = Words.notice(notice);
      if (headline !== "n" + e.node + " " + text) out.append(el("div", "fact", text));
    }
    const terms = el("div", "terms");
    Glossary.write(terms, out.textContent);
    if (terms.firstChild) out.append(terms);
    if (e.sent || e.wrote) {
      const list = el("ul");
      const sent = t.sentBy(i);
      (e.sent || []).forEach(s => {
        const item = el("li", "", "→ n" + s.to + " ");
        const k = sent.find(each => m.number[each] === s.id && t.nodes[m.to[each]] === s.to);
        item.append(el("b", "", s.type), " ");
        if (k !== undefined && m.receive[k] >= 0) this.link(item, "→ #" + t.eventNumber[m.receive[k]], m.receive[k]);
        if (s.fate) item.append(" (" + (Explained.own(Words.get("fate"), s.fate) || s.fate) + ")");
        item.append(el("span", "raw", " " + (s.text || "").replace(s.type, "").trim()));
        list.append(item);
      });
      (e.wrote || []).forEach(w => {
        const item = el("li", "", "⛁ " + Words.get("wrote") + " " + w.store + " #" + w.ticket + " ");
        item.append(el("span", "raw", w.record));
        list.append(item);
      });
      out.append(list);
    }
    const vector = t.lane[i] >= 0 ? t.vector(i) : null;
    if (vector && t.nodes.length <= 16) {
      out.append(el("div", "raw", Words.get("vector") + " [" + t.nodes.map((id, lane) => "n" + id + ":" + vector[lane]).join(" ") + "] · " + Words.get("lamport") + " " + (e.lamport ?? "–")));
    }
    out.scrollTop = 0;
    this.showState(i);
  }

  /** Returns the name in the program of a saved value, such as leader.ended for tenure.over. */
  static nameOf(path) {
    const [, part, field, rest] = /^([^.[]*)(?:\.([^.[]+))?(.*)$/.exec(path);
    return (STATE_NAMES[part] || part) + (field ? "." + (STATE_NAMES[part + "." + field] || field) : "") + rest;
  }

  showState(i) {
    const {el} = Inspector, t = this.viewer.trace, out = this.state;
    const scroll = out.scrollTop;
    const lane = this.lane === null ? t.lane[i] : this.lane;
    out.replaceChildren();
    const bar = el("div", "bar");
    bar.append(el("h2", "", Words.get("state")));
    const nodes = el("div", "nodes");
    t.nodes.forEach((id, each) => {
      const button = el("button", "", "n" + id);
      button.type = "button";
      button.setAttribute("aria-pressed", String(each === lane));
      button.addEventListener("click", () => { this.lane = this.lane === each ? null : each; this.showState(this.viewer.selected); });
      nodes.append(button);
    });
    bar.append(nodes);
    out.append(bar);
    if (lane >= 0) nodes.scrollTop = nodes.children[lane].offsetTop - nodes.offsetTop - 24; // scrolls to the chosen node
    if (lane < 0) { out.append(el("div", "raw", Words.get("noNode"))); return; }
    const state = t.stateAt(lane, i);
    if (state.parts.size === 0) { out.append(el("div", "raw", Words.get("noState"))); return; }
    const toggle = el("button", "", Words.get(this.everything ? "onlyChanges" : "every"));
    toggle.type = "button";
    toggle.addEventListener("click", () => { this.everything = !this.everything; this.showState(this.viewer.selected); });
    bar.append(toggle);
    out.append(el("div", "raw", Words.get("stateAfter", t.nodes[lane], "#" + t.eventNumber[state.event]) + (state.changes.size === 0 ? " · " + Words.get("nothingChanged") : "")));
    const table = el("table");
    const row = (part, key, value, before, changed) => {
      const line = el("tr", changed ? "changed" : "");
      const name = (state.parts.size > 1 ? part + "/" : "") + Inspector.nameOf(key);
      const cell = el("td");
      if (changed) {
        if (before !== null) cell.append(el("del", "", before), " ");
        if (value !== undefined) cell.append(el("ins", "", value));
      } else cell.textContent = value;
      line.append(el("td", "", name), cell);
      table.append(line);
    };
    for (const [path, before] of state.changes) {
      const at = path.indexOf("/"), part = path.slice(0, at), key = path.slice(at + 1);
      row(part, key, state.parts.get(part).get(key), before, true);
    }
    const idle = /^(0|\[\]|none|)$/;
    for (const [part, values] of state.parts) {
      for (const [key, value] of values) {
        if (state.changes.has(part + "/" + key)) continue;
        if (!this.everything && (idle.test(value) || key.startsWith("roster["))) continue;
        row(part, key, value, null, false);
      }
    }
    out.append(table);
    out.scrollTop = scroll;
  }
}
