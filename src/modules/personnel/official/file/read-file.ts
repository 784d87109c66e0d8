// Loads everything that the page of an official's file shows, as far as this reader may see it.

import {type Caller, can, canOn, type Deps, translator} from '#core'
import {filesOfRecord, type ShownFile, shownFile} from '#services/files'
import {timelineFor} from '#services/history'
import {type Day, type Lang, maskNationalId} from '#thai'
import {type Panel, panelsOf} from '#web'
import {documentsField} from '../../abilities.ts'
import {certificatesKnown, certificatesPanel} from '../../certificate/certificate.page.ts'
import type {CertificateRow} from '../../certificate/certificate.store.ts'
import {formerFilesOf} from '../../duplicate/file-links.ts'
import type {FormerFileTable} from '../../duplicate/former-file.ts'
import {educationOf} from '../../entry/education.ts'
import {entriesOf} from '../../entry/entry.store.ts'
import {type Entry, entriesOn} from '../../entry/entry.ts'
import {entryKinds} from '../../entry/entry-kind.ts'
import {actingPanel} from '../../order/acting/acting.panel.ts'
import {type OrderKnown, ordersKnown, ordersPanel} from '../../order/list/list.official.ts'
import {ownRequests} from '../../owner/owner.page.ts'
import {officialPost} from '../../position/position.page.ts'
import {isPostShared} from '../../position/shared-post.store.ts'
import {type Directory, unitDirectory} from '../../unit/unit-directory.ts'
import {lostRolesPanel} from '../forthcoming/index.ts'
import {type DatedRows, fileRowsOf} from '../official-file.store.ts'
import {type OfficialRow, readableNationalId} from '../official-row.ts'
import {readStudyingOfficials} from '../study-leave.store.ts'
import {documentSubject, isPhoto} from './documents.ts'

/** The parts of a personnel file that have a history. The view as of a past date shows only these. */
export type OfficialSummary = {
  row: OfficialRow
  /** Whether the reader may see a field of this official. */
  may(field: string): boolean
  rows: DatedRows
  /** The file entries that the user may see, except restricted (`narrow`) types such as family. */
  entries: Entry[]
  /** The orders about the official that the user may see. */
  orders: OrderKnown[]
  /** The certificates issued to the official, if the user may read them. */
  certificates: CertificateRow[]
  /** The files that were merged into this one, if the reader may read them. */
  former: FormerFileTable[]
  directory: Directory
  /** The officials whose approved study leave covers the day that is shown. */
  studying: ReadonlySet<string>
}

export type OfficialFile = OfficialSummary & {
  history: Awaited<ReturnType<typeof timelineFor>>
  /** Null if the reader may not read the documents. */
  documents: (ShownFile & {kind: string | null; mediaType: string})[] | null
  hasPhoto: boolean
  panels: Panel[]
  /** Whether somebody else in service holds a post with this number. Checked only for those who keep the register. */
  postShared: boolean
  maskedId: string | null
}

/** Loads the dated parts of a personnel file. With `asOf`, omits rows and entries that start after that date. */
export async function readOfficialSummary(
  {db, clock}: Deps,
  {ability}: Caller,
  row: OfficialRow,
  asOf?: Day,
): Promise<OfficialSummary> {
  const may = canOn(ability, 'read', 'Official', row)
  const kinds = entryKinds.filter(({narrow, reads}) => !narrow && may(reads)).map(({name}) => name)
  const {rows, papers} = await fileRowsOf(db, row.id, asOf)
  return {
    row,
    may,
    rows,
    entries: await entriesOf(db, row.id, kinds, asOf),
    orders: papers.has('order') ? await ordersKnown(db, ability, row) : [],
    certificates: papers.has('certificate') ? await certificatesKnown(db, ability, row) : [],
    former: papers.has('former') ? await formerFilesOf(db, ability, row) : [],
    directory: await unitDirectory(db),
    studying: await readStudyingOfficials(db, asOf ?? clock.today()),
  }
}

export async function readOfficialFile(
  deps: Deps,
  caller: Caller,
  row: OfficialRow,
  lang: Lang,
): Promise<OfficialFile> {
  const {ability} = caller
  const canCorrect = can(ability, 'correct', 'Official', row)
  const payload = await readOfficialSummary(deps, caller, row)
  const {may} = payload
  const unitName = (id: string) => payload.directory.get(id)?.label ?? ''
  const degrees = entriesOn(
    payload.entries.filter(({kind}) => kind === 'education'),
    {shape: 'point'},
    {asOf: deps.clock.today(), knownOn: null},
  )
  const files = may('photo') ? await filesOfRecord(deps.db, documentSubject, row.id) : []
  const documents = (may(documentsField) ? files : [])
    .filter((file) => !isPhoto(file))
    .map((file) => ({
      ...shownFile(deps, file, translator(lang)),
      kind: file.category ?? null,
      mediaType: file.mediaType,
    }))
  return {
    ...payload,
    row: {...row, education: educationOf(row.education, degrees.map(({entry}) => entry).reverse())},
    history: await timelineFor(deps, caller, 'Official', row.id, lang),
    documents: may(documentsField) ? documents : null,
    hasPhoto: files.some(isPhoto),
    panels: [
      ...(await ownRequests(deps, caller, row.id, lang)),
      ...(await officialPost(deps, caller, row, lang)),
      ...(await actingPanel(deps, caller, {officialId: row.id}, unitName, lang)),
      ...ordersPanel(payload.orders, translator(lang)),
      ...certificatesPanel(payload.certificates, caller, row, lang),
      ...(await lostRolesPanel(deps, caller, row.id, lang)),
      ...(await panelsOf(deps, caller, {subject: 'Official', id: row.id}, lang)),
    ],
    postShared: canCorrect && (await isPostShared(deps.db, row)),
    maskedId: may('nationalId') ? maskedIdOf(deps, row) : null,
  }
}

/** Returns an official's masked national ID, or null if it cannot be decrypted. */
export function maskedIdOf({keys}: Pick<Deps, 'keys'>, row: OfficialRow): string | null {
  const nationalId = readableNationalId(keys, row)
  return nationalId === null ? null : maskNationalId(nationalId)
}
