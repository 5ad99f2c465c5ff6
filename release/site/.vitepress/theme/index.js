import {useData, withBase} from 'vitepress';
import DefaultTheme from 'vitepress/theme';
import {h, onMounted, ref, watchEffect} from 'vue';
import './style.css';

let mermaid;
let diagrams = 0;

/** Loads Mermaid, which is large, when the first diagram needs it. */
function loadMermaid() {
  mermaid ??= new Promise((resolve, reject) => {
    const script = Object.assign(document.createElement('script'), {src: withBase('/mermaid.js'), onload: () => resolve(window.mermaid), onerror: reject});
    document.head.append(script);
  });
  return mermaid;
}

const Diagram = {
  props: ['text'],
  setup(props) {
    const {isDark} = useData();
    const svg = ref('');
    onMounted(() => watchEffect(async () => {
      const theme = isDark.value ? 'dark' : 'neutral';
      const loaded = await loadMermaid();
      loaded.initialize({startOnLoad: false, theme});
      svg.value = (await loaded.render(`diagram-${diagrams++}`, decodeURIComponent(props.text))).svg;
    }));
    return () => h('div', {class: 'diagram', innerHTML: svg.value});
  },
};

export default {extends: DefaultTheme, enhanceApp: ({app}) => app.component('Diagram', Diagram)};
