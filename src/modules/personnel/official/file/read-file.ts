// Loads everything that the page of an official's file shows, as far as this reader may see it.

import {buildFieldPermissionCheck, type Caller, can, type Deps, translator} from '#core'
import {type FileView, filesOfRecord, toFileView} from '#services/files'
import {loadTimeline} from '#services/history'
import {type Day, type Lang, maskNationalId} from '#thai'
import {loadRecordPanels, type Panel} from '#web'
import {fileDocumentsPermissionField} from '../../abilities.ts'
import {certificatesPanel, listVisibleCertificatesOfOfficial} from '../../certificate/certificate.page.ts'
import type {CertificateRow} from '../../certificate/certificate.store.ts'
import {listMergedOrVoidedFiles} from '../../duplicate/file-links.ts'
import type {MergedOrVoidedFileTable} from '../../duplicate/former-file.ts'
import {formatHighestEducation} from '../../entry/education.ts'
import {listOfficialEntries} from '../../entry/entry.store.ts'
import {listEntriesAsOf, type PersonnelEntry} from '../../entry/entry.ts'
import {entryKinds} from '../../entry/entry-kind.ts'
import {buildActingAppointmentsPanel} from '../../order/acting/acting.panel.ts'
import {listPersonnelFileOrders, ordersPanel, type PersonnelFileOrder} from '../../order/list/list.official.ts'
import {withExpectedHistoryRows} from '../../order/ordered-future.store.ts'
import {ownCorrectionRequestsPanel} from '../../owner/owner.page.ts'
import {officialPositionPanel} from '../../position/position.page.ts'
import {isPositionNumberShared} from '../../position/shared-post.store.ts'
import {type UnitDirectory, unitDirectory} from '../../unit/unit-directory.ts'
import {wronglyRevokedRolesPanel} from '../forthcoming/index.ts'
import {loadPersonnelFileRows, type OfficialHistoryRows} from '../official-file.store.ts'
import {type OfficialRow, tryDecryptNationalId} from '../official-row.ts'
import {loadOfficialsOnStudyLeave} from '../study-leave.store.ts'
import {isPhoto, officialDocumentSubject} from './documents.ts'

/** The parts of a personnel file that have a history. The view as of a past date shows only these. */
export type OfficialSummary = {
  row: OfficialRow
  /** Whether the reader may see a field of this official. */
  may(field: string): boolean
  rows: OfficialHistoryRows
  /** The file entries that the user may see, except restricted (`narrow`) types such as family. */
  entries: PersonnelEntry[]
  /** The orders about the official that the user may see. */
  orders: PersonnelFileOrder[]
  /** The certificates issued to the official, if the user may read them. */
  certificates: CertificateRow[]
  /** The files that were merged into this one, if the reader may read them. */
  former: MergedOrVoidedFileTable[]
  directory: UnitDirectory
  /** The officials whose approved study leave covers the day that is shown. */
  studying: ReadonlySet<string>
}

export type OfficialFile = OfficialSummary & {
  history: Awaited<ReturnType<typeof loadTimeline>>
  /** Null if the reader may not read the documents. */
  documents: (FileView & {kind: string | null; mediaType: string})[] | null
  hasPhoto: boolean
  panels: Panel[]
  /**
   * True if another serving official has the same position number. It is checked only for users who may correct this
   * personnel file.
   */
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
  const may = buildFieldPermissionCheck(ability, 'read', 'Official', row)
  const kinds = entryKinds.filter(({narrow, reads}) => !narrow && may(reads)).map(({name}) => name)
  const {rows, papers} = await loadPersonnelFileRows(db, row.id, asOf)
  return {
    row,
    may,
    rows: asOf && asOf > clock.today() ? await withExpectedHistoryRows(db, row.id, rows, asOf, clock.now()) : rows,
    entries: await listOfficialEntries(db, row.id, kinds, asOf),
    orders: papers.has('order') ? await listPersonnelFileOrders(db, ability, row) : [],
    certificates: papers.has('certificate') ? await listVisibleCertificatesOfOfficial(db, ability, row) : [],
    former: papers.has('former') ? await listMergedOrVoidedFiles(db, ability, row) : [],
    directory: await unitDirectory(db),
    studying: await loadOfficialsOnStudyLeave(db, asOf ?? clock.today()),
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
  const degrees = listEntriesAsOf(
    payload.entries.filter(({kind}) => kind === 'education'),
    {shape: 'point'},
    {asOf: deps.clock.today(), knownOn: null},
  )
  const files = may('photo') ? await filesOfRecord(deps.db, officialDocumentSubject, row.id) : []
  const documents = (may(fileDocumentsPermissionField) ? files : [])
    .filter((file) => !isPhoto(file))
    .map((file) => ({
      ...toFileView(deps, file, translator(lang)),
      kind: file.category ?? null,
      mediaType: file.mediaType,
    }))
  return {
    ...payload,
    row: {...row, education: formatHighestEducation(row.education, degrees.map(({entry}) => entry).reverse())},
    history: await loadTimeline(deps, caller, 'Official', row.id, lang),
    documents: may(fileDocumentsPermissionField) ? documents : null,
    hasPhoto: files.some(isPhoto),
    panels: [
      ...(await ownCorrectionRequestsPanel(deps, caller, row.id, lang)),
      ...(await officialPositionPanel(deps, caller, row, lang)),
      ...(await buildActingAppointmentsPanel(deps, caller, {officialId: row.id}, unitName, lang)),
      ...ordersPanel(payload.orders, translator(lang)),
      ...certificatesPanel(payload.certificates, caller, row, lang),
      ...(await wronglyRevokedRolesPanel(deps, caller, row.id, lang)),
      ...(await loadRecordPanels(deps, caller, {subject: 'Official', id: row.id}, lang)),
    ],
    postShared: canCorrect && (await isPositionNumberShared(deps.db, row)),
    maskedId: may('nationalId') ? readMaskedNationalId(deps, row) : null,
  }
}

/** Returns an official's masked national ID, or null if it cannot be decrypted. */
export function readMaskedNationalId({keys}: Pick<Deps, 'keys'>, row: OfficialRow): string | null {
  const nationalId = tryDecryptNationalId(keys, row)
  return nationalId === null ? null : maskNationalId(nationalId)
}
