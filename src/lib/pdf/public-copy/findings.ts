// What the inspection of a file for the public has found.
import {findNationalIds} from '#thai'

/** Why a file may not be published. Each cause has the message `file.notPublic.<cause>`. */
export type PublicationObstacle =
  | 'hiddenSheets'
  | 'hiddenRows'
  | 'hiddenColumns'
  | 'hiddenCells'
  | 'hiddenText'
  | 'concealedText'
  | 'hiddenSlides'
  | 'hiddenObjects'
  | 'comments'
  | 'trackedChanges'
  | 'pivotTables'
  | 'externalData'
  | 'embeddedFiles'
  | 'pictures'
  | 'markup'
  | 'croppedPages'
  | 'croppedPictures'
  | 'textOffPage'
  | 'unreadable'

/**
 * A file without its metadata, and the valid national IDs in its content. If the file may not be published, each cause
 * with the first place where it was found, such as a cell.
 */
export type PublicCopy =
  {bytes: Uint8Array; nationalIds: string[]} | {obstacles: {cause: PublicationObstacle; place: string}[]}

const maxPlaceLength = 80

export class Findings {
  readonly #obstacles = new Map<PublicationObstacle, string>()
  readonly #nationalIds = new Set<string>()

  refuse(cause: PublicationObstacle, place = ''): void {
    this.#obstacles.getOrInsert(cause, place.slice(0, maxPlaceLength).toWellFormed())
  }

  /** Searches content that the public would get. */
  search(text: string): void {
    for (const id of findNationalIds(text)) this.#nationalIds.add(id)
  }

  toPublicCopy(bytes: Uint8Array | null): PublicCopy {
    const obstacles = Array.from(this.#obstacles, ([cause, place]) => ({cause, place}))
    if (!bytes || obstacles.length > 0) return {obstacles}
    return {bytes, nationalIds: [...this.#nationalIds]}
  }
}
