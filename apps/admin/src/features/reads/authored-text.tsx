import type { ComponentProps } from 'react';
import { describeCaller, keyIdOf } from '@spool/contracts';
import { useKeyNames } from '../../api/access.js';
import { IsolatedText } from '../../ui/text/text.js';

type TextProps = ComponentProps<typeof IsolatedText>;

/** A caller as the service writes it into the message of a problem. */
const storedCaller = /(?<=\bby )(?:key:\w+|operator:)/g;

const WithNames = ({ text, title, ...rest }: TextProps) => {
  const names = useKeyNames();
  const named = (given: string): string =>
    given.replaceAll(storedCaller, (by) => describeCaller(by, names?.get(keyIdOf(by) ?? '')));
  return <IsolatedText text={named(text)} {...(title !== undefined && { title: named(title) })} {...rest} />;
};

/** A text that may say who has paused or limited a key. It names an API key to those who may list the keys. */
export const AuthoredText = (props: TextProps) =>
  `${props.text} ${props.title ?? ''}`.search(storedCaller) < 0 ? (
    <IsolatedText {...props} />
  ) : (
    <WithNames {...props} />
  );
