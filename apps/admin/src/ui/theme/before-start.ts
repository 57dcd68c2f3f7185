import { z } from 'zod';

/** The content security policy forbids eval, so zod must not compile schemas. Imported before any schema. */
z.config({ jitless: true });

/** Sets the colour scheme before the first paint. The content security policy forbids an inline script. */
const prefersDark = window.matchMedia('(prefers-color-scheme: dark)');
document.documentElement.dataset['mantineColorScheme'] = prefersDark.matches ? 'dark' : 'light';
