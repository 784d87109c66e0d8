// What waits for a person: each module offers tiles and tasks, which the first page and the notifications read.

import type {Caller, Deps} from '#core'
import type {Message} from '#lib'
import type {Day, Lang} from '#thai'
import type {Panel} from '#web'

/** What a task or a tile may say of its notice. One that says nothing is of the kind `other`. */
type Noticed = {
  /** `none`: tasks tell of the same. */
  notice?: 'meeting' | 'decide' | 'returned' | 'asked' | 'none'
  /** Neither its label nor its address leaves the program. */
  secret?: boolean
  /** It is told like its kind, but the administrator must not learn that it came. Of a count: its latest. */
  unlisted?: boolean
  /** When the latest of what a tile counts came, so that one gone and one come is news too. */
  latest?: string | null
  dueOn?: Day | null
}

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

type Tiles = (deps: Deps, caller: Caller) => Promise<Tile[]>

/** Tiles from several places, in this order. They are asked for at once, so that their queries go out together. */
export const tilesOf =
  (...all: Tiles[]): Tiles =>
  async (...args) =>
    (await Promise.all(all.map((tiles) => tiles(...args)))).flat()

/** Whether a tile is something to do, rather than a number or a link. */
export const waits = ({tone, count}: Tile): boolean => (tone === 'due' || tone === 'breached') && count !== 0

declare module '#core' {
  interface Module {
    tiles?(deps: Deps, caller: Caller): Promise<Tile[]>
    tasks?(deps: Deps, caller: Caller): Promise<Task[]>
    /** Notifications say of its tiles and tasks only that something waits. */
    discreet?: true
    /** Panels on everybody's first page, below the tasks. */
    firstPage?(deps: Deps, caller: Caller, lang: Lang): Promise<Panel[]>
  }
}
