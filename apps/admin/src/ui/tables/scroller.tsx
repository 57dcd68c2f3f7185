import { createContext, use, useEffect, useState, type ReactNode } from 'react';

const ScrollerContext = createContext<HTMLElement | null>(null);

/** The scrolling element around the calling component. */
export const useScroller = (): HTMLElement | null => use(ScrollerContext);

/**
 * Reports when the mouse enters and leaves an element. It uses the browser's events, because React misses a mouse that
 * leaves from a disabled button.
 */
export const useHover = (
  element: HTMLElement | null,
  onHover: ((isHovered: boolean) => void) | undefined,
): void => {
  useEffect(() => {
    if (element === null || onHover === undefined) return undefined;
    const enter = ({ pointerType }: PointerEvent) => onHover(pointerType === 'mouse');
    const leave = () => onHover(false);
    element.addEventListener('pointerenter', enter);
    element.addEventListener('pointerleave', leave);
    return () => {
      element.removeEventListener('pointerenter', enter);
      element.removeEventListener('pointerleave', leave);
    };
  }, [element, onHover]);
};

interface ScrollerProps {
  readonly className: string;
  /** Identifies the scroll position that Back restores. */
  readonly restorationId?: string | undefined;
  readonly onHover?: (isHovered: boolean) => void;
  readonly children: ReactNode;
}

/** A scrolling element that the tables inside it can read. */
export const Scroller = ({ className, restorationId, onHover, children }: ScrollerProps) => {
  const [element, setElement] = useState<HTMLElement | null>(null);
  useHover(element, onHover);
  return (
    <div ref={setElement} className={className} data-scroll-restoration-id={restorationId}>
      <ScrollerContext value={element}>{children}</ScrollerContext>
    </div>
  );
};
