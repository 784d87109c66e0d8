import type {Noticed} from './notice/notice.ts'
import type {Message} from './refusal.ts'
import type {Parts} from './slice.ts'
import type {Day} from './thai/day.ts'
import type {Caller} from './work.ts'

/** A tile of the first page: something that waits for the reader, or a number to begin the day with. */
export type Tile = Noticed & {
  label: Message
  count: number | null
  href: string
  tone: 'neutral' | 'due' | 'breached' | 'met' | 'info'
  /** For a tile without a number, which is a link. */
  icon?: string
}

/** Something that is the reader's own to do. Without `dueOn` it has waited since `cameOn`, or has no day at all. */
export type Task = Noticed & {label: Message; about: Message; href: string; dueOn: Day | null; cameOn?: Day}

type Tiles = (parts: Parts, caller: Caller) => Promise<Tile[]>

/** Tiles from several places, in this order. They are asked for at once, so that their queries go out together. */
export const tilesOf =
  (...all: Tiles[]): Tiles =>
  async (...asked) =>
    (await Promise.all(all.map((tiles) => tiles(...asked)))).flat()

/** Whether a tile is something to do, rather than a number or a link. */
export const waits = ({tone, count}: Tile): boolean => (tone === 'due' || tone === 'breached') && count !== 0
