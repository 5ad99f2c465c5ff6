/** Saves and shares a run as a link, as a page that contains it, or as text. */
const Sharing = {
  /** The original source of the page. */
  page: "",

  /** The texts of the bundled scenarios, by name. */
  bundled: {},

  /** The element of a page that holds its run. */
  RUN: /(<script type="application\/json" id="run">)([^<]*)/,

  start() { Sharing.page = "<!DOCTYPE html>\n" + document.documentElement.outerHTML; },

  /** Returns the run in the link or in the page; null if there is none. "?scenario=NAME" names a scenario. */
  async found() {
    if (location.hash.length > 1) return Sharing.unlink(location.hash.slice(1));
    const name = new URLSearchParams(location.search).get("scenario");
    if (name) return {yaml: await Sharing.scenario(name), whole: true};
    const text = document.getElementById("run").textContent.trim();
    return text ? Sharing.parse(text) : null;
  },

  parse(json) { return {...JSON.parse(json), shared: true}; },

  /** Returns a short hash (FNV-1a) of a value. */
  hash(value) {
    let hash = 0x811c9dc5;
    for (const letter of JSON.stringify(value)) hash = Math.imul(hash ^ letter.charCodeAt(0), 0x1000193);
    return (hash >>> 0).toString(16);
  },

  /** Returns a bundled scenario, or a file in the folder "scenarios" beside the page. */
  async scenario(name) {
    const {bundled} = Sharing;
    if (Object.hasOwn(bundled, name)) return bundled[name];
    const file = /^[\w-]+$/.test(name) && location.protocol !== "file:" ? await fetch("scenarios/" + name + ".yaml") : null;
    if (!file || !file.ok) throw new Error(Words.fill(Words.get("playground").noScenario, [name]));
    return file.text();
  },

  /** The most bytes of a run in a link, which anybody can make: a small one may unpack to gigabytes. */
  LONGEST_RUN: 20e6,

  /** Packs or unpacks bytes. The stream gets small pieces, because it turns each into a whole before we see its size. */
  async through(bytes, stream) {
    let fed = 0, size = 0;
    const pieces = new ReadableStream({pull(to) { if (fed < bytes.length) to.enqueue(bytes.subarray(fed, fed += 4096)); else to.close(); }});
    const limit = new TransformStream({transform(piece, to) {
      if ((size += piece.length) > Sharing.LONGEST_RUN) throw new RangeError(Words.fill(Words.get("playground").tooLong, [Sharing.LONGEST_RUN / 1e6]));
      to.enqueue(piece);
    }});
    const reader = pieces.pipeThrough(stream).pipeThrough(limit).getReader(), all = [];
    for (let next = await reader.read(); !next.done; next = await reader.read()) all.push(next.value);
    return new Uint8Array(await new Blob(all).arrayBuffer());
  },

  /** Returns the address of this page; of one that was saved as a file, where it is published, if it says so. */
  address() {
    const published = document.querySelector("link[rel=canonical]");
    return published && location.protocol === "file:" ? published.href : location.href.replace(/[?#].*/, "");
  },

  async link(run) {
    const bytes = await Sharing.through(new TextEncoder().encode(JSON.stringify(run)), new CompressionStream("gzip"));
    let text = "";
    for (const byte of bytes) text += String.fromCharCode(byte);
    return Sharing.address() + "#" + btoa(text).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  },

  /** Reads what follows the "#" of a link, without the punctuation that a sentence adds to it. */
  async unlink(hash) {
    try {
      const text = atob(/^[\w-]*/.exec(hash)[0].replaceAll("-", "+").replaceAll("_", "/"));
      return Sharing.parse(new TextDecoder().decode(await Sharing.through(Uint8Array.from(text, letter => letter.charCodeAt(0)), new DecompressionStream("gzip"))));
    } catch (error) {
      throw error instanceof RangeError ? error : new Error(Words.get("playground").cutLink, {cause: error});
    }
  },

  /** Returns this page with a run in it. Every "<" is escaped, so that the run cannot add markup. */
  pageWith(run) {
    const json = JSON.stringify(run).replaceAll("<", "\\u003c");
    return Sharing.page.replace(Sharing.RUN, (all, begin) => begin + json);
  },

  /** Returns the scenario as text, with the reader's actions as comments. */
  text({yaml, run, choices, time, whole, varies, check}) {
    return ["# a run of the Regente playground", "# time: " + time + (whole ? " of all" : ""), "# check: " + check, ...varies ? ["# varies: " + JSON.stringify(varies)] : [],
      ...choices.map(choice => "# choice: " + choice), run ?? yaml].join("\n");
  },

  /** Parses all that the page can save or copy: a link, a page, a recorded run, an exercise, or a scenario with or without choices. */
  async read(given) {
    const text = given.replaceAll("\r\n", "\n"), link = /^\s*[<("]?(?:https?|file):[^#\n]*#([^]*)/.exec(text);
    if (link) return Sharing.unlink(link[1].replace(/\s*\n\s*/g, "")); // a mail may break it into lines
    if (/^\s*<(!DOCTYPE )?html/i.test(text)) {
      const json = Sharing.RUN.exec(text)?.[2].trim();
      if (!json) throw new Error(Words.get("playground").emptyPage);
      return Sharing.parse(json);
    }
    if (text.trimStart().startsWith("regente-run ")) return {run: text.trimStart(), whole: true};
    const exercise = Exercise.ofYaml(text);
    if (exercise) return {exercise};
    if (!/^\s*# a run of the Regente playground/.test(text)) return {yaml: text, whole: true};
    const all = key => [...text.matchAll(new RegExp(`^# ${key}: (.+?)\\s*$`, "gm"))].map(match => match[1]), [time = ""] = all("time"), [varies] = all("varies");
    return {yaml: text, run: /^regente-run [^]*/m.exec(text)?.[0], choices: all("choice"), time: parseFloat(time) || 0, whole: time.endsWith("of all"), check: all("check")[0], varies: varies && JSON.parse(varies), shared: true};
  },

  save(name, text, type) {
    const link = document.createElement("a");
    link.href = URL.createObjectURL(new Blob([text], {type}));
    link.download = name;
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 60000);
  },

  /** Copies a text to the clipboard; some browsers permit that in a local file only by the old method. */
  async copy(text) {
    try { await navigator.clipboard.writeText(text); return; } catch { /* use the old method */ }
    const area = document.createElement("textarea");
    area.value = text;
    (document.querySelector("dialog[open]") || document.body).append(area);
    area.select();
    document.execCommand("copy");
    area.remove();
  },
};
