import { useEffect, type ReactNode } from 'react';
import { Scroller } from '../table/scroller.js';
import { IsolatedText } from './text.js';
import './page.css';

interface PageProps {
  readonly title: string;
  readonly aside?: ReactNode;
  readonly parent?: ReactNode;
  readonly panel?: ReactNode;
  /** Makes the page as high as the window; its list then scrolls by itself. */
  readonly isFullHeight?: boolean;
  readonly children: ReactNode;
}

/** Puts the focus on the page after the focused element has gone. The keyboard would begin at the top bar again. */
export const restoreFocus = (): void =>
  void requestAnimationFrame(() => {
    if (document.activeElement === document.body)
      document.getElementById('main')?.focus({ preventScroll: true });
  });

export const Page = ({ title, aside, parent, panel, isFullHeight = false, children }: PageProps) => {
  useEffect(() => {
    document.title = `${title} · Spool`;
  }, [title]);
  return (
    <div className="page-layout">
      <Scroller
        className={isFullHeight ? 'page page-full-height' : 'page'}
        restorationId={isFullHeight ? undefined : 'page'}
      >
        {parent !== undefined && <div className="page-parent">{parent}</div>}
        <div className="page-heading">
          <h1>
            <IsolatedText text={title} />
          </h1>
          {aside}
        </div>
        {children}
      </Scroller>
      {panel}
    </div>
  );
};

interface SectionProps {
  readonly title: string;
  readonly aside?: ReactNode;
  readonly children: ReactNode;
}

/** A titled part of a page. */
export const Section = ({ title, aside, children }: SectionProps) => (
  <section className="page-section" aria-label={title}>
    <div className="section-heading">
      <h2>{title}</h2>
      {aside}
    </div>
    {children}
  </section>
);

/** Facts as terms and details. A fact without a value is left out. */
export const Facts = ({ facts }: { readonly facts: Readonly<Record<string, ReactNode>> }) => (
  <dl className="facts">
    {Object.entries(facts)
      .filter(([, value]) => value !== null && value !== undefined && value !== false)
      .map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
  </dl>
);
