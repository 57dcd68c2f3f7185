import { inBrowser, onContentUpdated, useRouter } from 'vitepress';
import DefaultTheme from 'vitepress/theme';
import './style.css';

function selectLinkedTab() {
  const target = document.getElementById(location.hash.slice(1))?.closest('.tabbed > *');
  const tab = target?.matches('section') ? target.previousElementSibling : target;
  tab?.parentElement?.querySelector(':scope > [aria-current]')?.removeAttribute('aria-current');
  tab?.setAttribute('aria-current', 'true');
}

export default {
  extends: DefaultTheme,
  setup() {
    if (!inBrowser) return;
    onContentUpdated(selectLinkedTab);
    addEventListener('hashchange', selectLinkedTab);
    useRouter().onAfterRouteChange = selectLinkedTab;
  },
};
