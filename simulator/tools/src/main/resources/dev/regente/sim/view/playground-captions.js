/** What the playground says above the stage. Each sentence is true at the time shown, not only at the time of its event. */
const Captions = {
  /** Says who leads now. */
  headline(leaders, nodes) {
    const words = Words.get("playground"), last = leaders[leaders.length - 1], frozen = nodes.some(node => node.leads && !node.paused) ? "" : words.frozen;
    if (leaders.length === 0) return words.nobodyLeads;
    if (leaders.length > 5) return Words.fill(words.manyLead, [leaders.length]);
    return leaders.length === 1 ? Words.fill(words.leadsNow, [last]) + frozen : Words.fill(words.lead, [leaders.slice(0, -1).join(", "), last]);
  },

  /** Returns the last caption of the story if it still holds; else why the present leader won, if there is one. */
  why(story, film, time) {
    const past = story.filter(each => each.time <= time), won = past.findLast(each => Story.LEADS.has(each.kind));
    const caption = [past.at(-1), won].find(each => each && Captions.holds(each, film, time));
    if (!caption) return "";
    return [caption.kind === "leads" ? "" : caption.text + ".", caption.why].filter(each => each).join(" "); // the headline names the leader
  },

  /** Says what keeps every running node from leading: no majority of the voters that it knows, or no database. */
  obstacle(film, time) {
    const words = Words.get("playground"), running = film.nodes.map(id => ({...film.node(id, time), id})).filter(node => node.up);
    if (film.database) return running.some(node => node.id === film.database) ? "" : words.noDatabase;
    if (!Story.needsMajority(film.head) || !running.length) return "";
    const groups = Stage.groups(running, film.cutsAt(time));
    const counts = running.map(({id, voters}) => [groups.find(group => group.includes(id)).filter(each => voters.includes(each)).length, voters.length]);
    if (counts.some(([reached, all]) => 2 * reached > all)) return "";
    const [most, all] = counts.sort((a, b) => b[0] - a[0])[0];
    return Words.fill(groups.length > 1 ? words.splitVoters : words.fewVoters, [most, all, Math.floor(all / 2) + 1]);
  },

  holds({kind, nodes: ids, until}, film, time) {
    const nodes = ids.map(id => film.node(id, time)), seeking = nodes.every(node => node.up && node.role === "seeking");
    switch (kind) {
      case "start": return film.leaders(time).length === 0;
      case "leads": case "two-leaders": return nodes.every(node => node.leads);
      case "holds": return seeking && time * 1e6 < until;
      case "silent": case "again": return seeking;
      case "lapse": case "retires": case "asks": case "stuck": return !nodes.some(node => node.leads);
      case "down": return nodes.every(node => !node.up || node.paused);
      case "up": return nodes.every(node => node.up && !node.paused);
      case "cut": return film.cutsAt(time).length > 0;
      default: return true;
    }
  },
};
