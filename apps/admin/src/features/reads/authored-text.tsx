import type { ComponentProps } from 'react';
import { useKeyNames } from '../../api/access.js';
import { IsolatedText } from '../../ui/text/text.js';

type TextProps = ComponentProps<typeof IsolatedText>;

/** An API key as the author of a change, alone or in a sentence. The service writes some of these sentences. */
const authorKey = /(?<=^|\bby )key:(\w+)/g;

const WithKeyNames = ({ text, title, ...rest }: TextProps) => {
  const names = useKeyNames();
  const named = (given: string): string =>
    given.replaceAll(authorKey, (author, id: string) => {
      const name = names?.get(id);
      return name === undefined ? author : `API key “${name}”`;
    });
  return <IsolatedText text={named(text)} {...(title !== undefined && { title: named(title) })} {...rest} />;
};

/** A text that may say who has paused or limited a key. It names an API key to those who may read the name. */
export const AuthoredText = (props: TextProps) =>
  props.text.search(authorKey) < 0 ? <IsolatedText {...props} /> : <WithKeyNames {...props} />;
