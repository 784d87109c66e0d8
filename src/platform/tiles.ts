import type {Parts, Tile} from './slice.ts'
import type {Caller} from './work.ts'

type Tiles = (parts: Parts, caller: Caller) => Promise<Tile[]>

/** Tiles from several places, in this order. They are asked for at once, so that their queries go out together. */
export const tilesOf =
  (...all: Tiles[]): Tiles =>
  async (...asked) =>
    (await Promise.all(all.map((tiles) => tiles(...asked)))).flat()

/** Whether a tile is something to do, rather than a number or a link. */
export const waits = ({tone, count}: Tile): boolean => (tone === 'due' || tone === 'breached') && count !== 0
