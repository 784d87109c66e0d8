import type {Caller, Deps} from '#core'
import type {Message} from '#lib'
import type {Day, Lang} from '#thai'
import type {Panel} from '#web'

/** How a task or a tile is notified. Without `notice` it is of the kind `other`. */
type Noticed = {
  /** `none`: not notified, because tasks already cover the same. */
  notice?: 'meeting' | 'decide' | 'returned' | 'asked' | 'none'
  /** Notifications show neither its label nor its link. */
  secret?: boolean
  /** It is notified as usual, but the administrator must not see that mail. For a count, this is about its latest. */
  unlisted?: boolean
  /** When the newest item of a count arrived, so that a new one is notified even if the count stays the same. */
  latest?: string | null
  dueOn?: Day | null
}

/** A tile of the home page: something that waits for the reader, or a number to begin the day with. */
export type Tile = Noticed & {
  /** Begins with a verb if it is something to do. */
  label: Message
  /** Its second line on Today. By default that is the name of its entry in the navigation. */
  about?: Message
  count: number | null
  href: string
  tone: 'neutral' | 'due' | 'breached' | 'met' | 'info'
  /** It reminds of work that another tile counts, so it is notified, but is only a note on Today. */
  isReminder?: true
  /** For a tile without a number, which is a link. */
  icon?: string
}

/** Something that is the reader's own to do. Without `dueOn` it has waited since `cameOn`, or has no day at all. */
export type Task = Noticed & {label: Message; about: Message; href: string; dueOn: Day | null; cameOn?: Day}

type Tiles = (deps: Deps, caller: Caller) => Promise<Tile[]>

/** Tiles from several places, in this order. They are asked for at once. */
export const tilesOf =
  (...all: Tiles[]): Tiles =>
  async (...args) =>
    (await Promise.all(all.map((tiles) => tiles(...args)))).flat()

/** Whether a tile is something to do, rather than a number or a link. */
export const waits = ({tone, count}: Pick<Tile, 'tone' | 'count'>): boolean =>
  (tone === 'due' || tone === 'breached') && count !== 0

/** A task, or a tile that waits. */
export type ToDo = Tile & {cameOn?: Day}

/** All that the reader has to do, each thing once: a tile that only counts tasks is left out. */
export const toDo = ({tiles, tasks}: {tiles: readonly Tile[]; tasks: readonly Task[]}): ToDo[] => [
  ...tasks.map((task): ToDo => ({...task, count: null, tone: 'due'})),
  ...tiles.filter((tile) => waits(tile) && tile.notice !== 'none' && !tile.isReminder),
]

declare module '#core' {
  interface Module {
    tiles?(deps: Deps, caller: Caller): Promise<Tile[]>
    tasks?(deps: Deps, caller: Caller): Promise<Task[]>
    /** Notifications say of its tiles and tasks only that something waits. */
    discreet?: true
    /** Panels in the JSON of everybody's home page. */
    firstPage?(deps: Deps, caller: Caller, lang: Lang): Promise<Panel[]>
  }
}
