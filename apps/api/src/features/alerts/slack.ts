/** Formats an alert message as blocks for Slack's incoming webhooks. */
import { type AlertMessage, paragraphsOf } from './message.js';

/** Slack refuses a message with over 50 blocks, or with a text of over 3,000 characters. */
const shownAlerts = 20;
const textCharacters = 3_000;

const escaped = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

/** Truncates a text without splitting an HTML entity or a surrogate pair. */
const fitted = (text: string): string =>
  text.length <= textCharacters
    ? text
    : `${text.slice(0, textCharacters - 1).replace(/&[a-z]*$|\p{Surrogate}$/u, '')}…`;

const plainBlock = (text: string) => ({
  type: 'section',
  text: { type: 'plain_text', text: fitted(escaped(text)), emoji: false },
});

const linkBlock = (url: string, label: string) => ({
  type: 'context',
  elements: [{ type: 'mrkdwn', text: `<${escaped(url)}|${label}>`, verbatim: true }],
});

/** Untrusted text goes only into blocks of plain text, where Slack interprets no mention, link or markup. */
export const slackBodyOf = ({ data }: AlertMessage) => {
  const paragraphs = paragraphsOf(data);
  const blocks = paragraphs
    .slice(0, shownAlerts)
    .flatMap(({ heading, lines, url }) => [
      plainBlock([heading, ...lines].join('\n')),
      linkBlock(url, 'Open in Spool'),
    ]);
  if (paragraphs.length === 0) blocks.push(plainBlock(data.summary), linkBlock(data.url, 'Open Spool'));
  if (paragraphs.length > shownAlerts)
    blocks.push(linkBlock(data.url, `${paragraphs.length - shownAlerts} more`));
  return { text: `Spool: ${data.summary}`, mrkdwn: false, unfurl_links: false, unfurl_media: false, blocks };
};
