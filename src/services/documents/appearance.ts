// Determines how a signed document looked: its stationery, and whether it used Thai or Arabic numerals. This is needed
// to reprint the document from its stored text instead of from an archived copy.
import type {Deps, Reader} from '#core'
import {filesOfRecord} from '#services/files'
import {bangkokDay, type Day} from '#thai'
import {type Ctx, show} from '#web'
import {emblemRecord} from './emblem/emblem.store.ts'
import {layOutDocument} from './layout/layout-thread.ts'
import {blankStationery, readStationery, renderSheet, usesThaiDigits} from './layout/stationery.ts'
import {
  type DocumentNote,
  type DocumentViewAndModel,
  isDocumentJsonRequested,
  sendPrintOrWordDocument,
} from './show-document.ts'

export type DocumentAppearance = {stationery: typeof blankStationery; thaiDigits: boolean}

/** Reads the stationery and digit settings in force on a date, together with the current emblem. */
export const readDocumentAppearanceSettings = async (db: Reader, day: Day): Promise<DocumentAppearance> => ({
  stationery: await readStationery(db, day),
  thaiDigits: await usesThaiDigits(db, day),
})

/**
 * Works out how a document looked if its appearance was not stored. Uses the stationery and numeral settings in force
 * on the document's date, and the latest emblem uploaded by then.
 */
export async function inferDocumentAppearanceOnDate(db: Reader, day: Day): Promise<DocumentAppearance> {
  const {stationery, thaiDigits} = await readDocumentAppearanceSettings(db, day)
  const emblems = await filesOfRecord(db, emblemRecord.subject, emblemRecord.subjectId)
  const emblemId = emblems.findLast(({storedAt}) => bangkokDay(storedAt) <= day)?.id ?? null
  return {stationery: {...stationery, emblemId}, thaiDigits}
}

/** Responds like `showDocument`, but with the given stationery and default digits. */
export async function showDocumentWithStationery(
  ctx: Ctx,
  deps: Deps,
  sheet: DocumentViewAndModel,
  appearance: DocumentAppearance,
  notes: DocumentNote[],
) {
  const {view, model} = sheet
  if (isDocumentJsonRequested(ctx)) return show(ctx, deps, view, model)
  const rendered = renderSheet(deps, view, model, {...blankStationery, ...appearance.stationery})
  await sendPrintOrWordDocument(ctx, deps, await layOutDocument({sheet: rendered, notes, isFinal: true}), model, {
    view,
    notes,
    thaiDigits: appearance.thaiDigits,
  })
}
