import { JsonText } from '@spool/client';
import { limits } from '@spool/contracts';

/** Why a payload that was typed cannot be sent. */
export const findPayloadIssue = (text: string): string | null => {
  try {
    const bytes = new TextEncoder().encode(JsonText.from(new JsonText(text).parseExact()).text).length;
    if (bytes <= limits.payloadBytes) return null;
    return `A payload has at most ${limits.payloadBytes / 1_024} KiB; this one has ${bytes} bytes.`;
  } catch (error) {
    return error instanceof Error ? error.message : 'This is not JSON.';
  }
};
