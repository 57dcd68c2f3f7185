import { useLayoutEffect, useRef, type RefObject } from 'react';

const moveMs = 350;

export const chipsIn = (strip: HTMLElement | null): HTMLElement[] => [
  ...(strip?.querySelectorAll<HTMLElement>('[data-task]') ?? []),
];

/** Slides each chip from its former place when `order` changes. */
export const useChipMotion = (strip: RefObject<HTMLElement | null>, order: string): void => {
  const before = useRef({ order, places: new Map<string | undefined, number>() });
  useLayoutEffect(() => {
    const chips = chipsIn(strip.current);
    const places = new Map(chips.map((chip) => [chip.dataset['task'], chip.offsetLeft]));
    const former = before.current;
    before.current = { order, places };
    // The rule of the style sheet for reduced motion does not reach an animation that a script starts.
    if (former.order === order || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    for (const chip of chips) {
      const from = former.places.get(chip.dataset['task']);
      const frames =
        from === undefined ? { opacity: [0, 1] } : { translate: [`${from - chip.offsetLeft}px`, '0'] };
      chip.animate(frames, { duration: moveMs, easing: 'ease-out' });
    }
  });
};
