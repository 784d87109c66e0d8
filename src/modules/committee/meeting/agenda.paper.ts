// The agenda (ระเบียบวาระการประชุม) as an A4 document, in the five parts that every office uses (SB-02, SB-04).

import {type Reader, translator} from '#core'
import {
  type DocumentTemplate,
  markRestrictedPassage,
  type NamedEntity,
  unarchivedDocumentsQuery,
} from '#services/documents'
import {type FileTable, filesOfRecords, fileTitleOrName, listLatestFileVersions} from '#services/files'
import {formatDay, prefixWithLabel} from '#thai'
import {listAllAgendaItems} from '../agenda/agenda-item.store.ts'
import {
  agendaItemPath,
  agendaItemSubject,
  agendaParts,
  agendaSecrecyLevels,
  formatEnclosureNumber,
  numberAgendaItems,
} from '../agenda/agenda-item.ts'
import {formatItemBackground} from '../agenda/item-annex.ts'
import type {ItemCopyTable} from '../agenda/tables.ts'
import {prependSpaceIfAbbreviated} from '../committee/committee.ts'
import type {AgendaItemTable} from '../tables.ts'
import {type MeetingRow, meetingById} from './meeting.store.ts'
import {meetingPath} from './meeting.ts'

const thai = translator('th')

/** Formats a meeting's venue for its documents. The link of an electronic meeting is never printed. */
export const formatMeetingPlace = ({place, electronic}: Pick<MeetingRow, 'place' | 'electronic'>): string =>
  [place && `ณ ${place}`, electronic === 1 && thai('meeting.online')].filter(Boolean).join(' และ')

export const buildMeetingHeading = (
  row: Pick<MeetingRow, 'number' | 'year' | 'heldOn' | 'startsAt' | 'place' | 'electronic'>,
) => ({
  nth: `ครั้งที่ ${row.number}/${row.year}`,
  when: `วันที่ ${formatDay(row.heldOn, 'th', 'long')} เวลา ${row.startsAt.replace(':', '.')} น.`,
  where: formatMeetingPlace(row),
})

/** Returns the label of the highest secrecy level among the agenda items (SB-08), or null if all items are open. */
export function highestSecrecyLabel(items: readonly Pick<AgendaItemTable, 'secrecy' | 'state'>[]): string | null {
  const listed = items.filter(({state}) => state !== 'withdrawn')
  const highest = agendaSecrecyLevels.findLast((each) => listed.some(({secrecy}) => secrecy === each)) ?? 'open'
  return highest === 'open' ? null : thai(`agenda.secrecy.${highest}`)
}

/**
 * The print template of a meeting's agenda. Everyone invited receives the agenda, so secret items appear only by number
 * and are sent as separate enclosures. A user who is excluded from an item, for example by a recusal, does not see that
 * item.
 */
export const agendaTemplate: DocumentTemplate = {
  name: 'agenda',
  view: 'committee/meeting/print',
  async draw(_deps, db, id) {
    const row = await meetingById(db, id)
    if (!row) return null
    const items = (await listAllAgendaItems(db, id)).filter(({toldOn}) => row.state === 'draft' || toldOn !== null)
    const files = await filesOfRecords(
      db,
      agendaItemSubject,
      items.map((item) => item.id),
    )
    return {model: agendaSheet(row, items, listLatestFileVersions(files)), named: [getMeetingCommitteeRef(row)]}
  },
  unkept: unarchivedDocumentsQuery('agenda', 'meeting', 'noticeSentOn'),
}

export const getMeetingCommitteeRef = ({committeeId, committeeName}: MeetingRow): NamedEntity => ({
  kind: 'Committee',
  id: committeeId,
  name: committeeName,
})

function agendaSheet(row: MeetingRow, items: readonly AgendaItemTable[], files: readonly FileTable[]) {
  const numbers = numberAgendaItems(items)
  return {
    ...buildMeetingHeading(row),
    title: `ระเบียบวาระการประชุม${prependSpaceIfAbbreviated(row.committeeName)}`,
    crumbs: [],
    back: meetingPath(row.id),
    secrecy: null,
    agenda: agendaParts.map((part) => {
      const own = items.filter((item) => item.part === Number(part) && item.state !== 'withdrawn')
      return {
        heading: `ระเบียบวาระที่ ${part} ${thai(`agenda.part.${part}`)}`,
        none: own.length === 0 ? 'ไม่มี' : null,
        items: own.map((item) => ({
          title: `${numbers.get(item.id) ?? ''} ${item.secrecy === 'open' ? markRestrictedPassage(item.id, item.title) : thai('agenda.enclosed')}`,
          ...(item.secrecy === 'open' ? restrictedItemTexts(item) : {background: null, proposal: null}),
          enclosures: item.secrecy === 'open' ? enclosureLines(item, numbers.get(item.id) ?? '', files) : [],
        })),
      }
    }),
  }
}

/**
 * The prefix of the placeholders that stand for file names in an archived agenda. If an agenda item becomes secret
 * later, its file names must be encrypted, so the archive must not contain them in plain text.
 */
const fileNamePassagePrefix = 'name of '
const defaultTitlePassage = (fileId: string) => `${fileNamePassagePrefix}${fileId} as title`

const enclosureLines = ({id, enclosureGaps}: AgendaItemTable, number: string, files: readonly FileTable[]) =>
  files
    .filter(({subjectId}) => subjectId === id)
    .map((file, at) => {
      const label = `เอกสารประกอบ ${formatEnclosureNumber({enclosureGaps}, number, at)} `
      // If a user gave the attachment a title, store that title in the archived agenda, as is done for the agenda
      // item's title. The archive then shows what members received, even if the title is edited later.
      if (file.title && !file.sealed) return markRestrictedPassage(id, label + file.title)
      return markRestrictedPassage(id, label) + markRestrictedPassage(defaultTitlePassage(file.id), '')
    })

/**
 * Loads the options for showing an archived agenda to a user who may read only the items in `itemIds`. `may` decides
 * which passages are visible. `fill` supplies the names of those items' attachments.
 */
export async function loadAgendaViewOptions(db: Reader, itemIds: ReadonlySet<string>) {
  const files = (await filesOfRecords(db, agendaItemSubject, [...itemIds])).filter(({sealed}) => !sealed)
  return {
    withholdsOnce: true,
    may: (what: string) => itemIds.has(what) || what.startsWith(fileNamePassagePrefix),
    fill: Object.fromEntries(
      files.flatMap(({id, name}) => [
        // Older archived agendas, from before attachments had titles, contain a placeholder for the file name. Fill
        // that placeholder too.
        [fileNamePassagePrefix + id, name],
        [defaultTitlePassage(id), fileTitleOrName({name})],
      ]),
    ),
  }
}

const itemTexts = (item: AgendaItemTable) => ({
  background: formatItemBackground(item),
  proposal: item.proposal === null ? null : prefixWithLabel('ข้อเสนอ', item.proposal),
})

/** Returns an item's background and proposal, marked as visible only to users who may read the item. */
const restrictedItemTexts = (item: AgendaItemTable) => {
  const {background, proposal} = itemTexts(item)
  return {
    background: background && markRestrictedPassage(item.id, background),
    proposal: proposal && markRestrictedPassage(item.id, proposal),
  }
}

type SecretEnclosureData = {row: MeetingRow; item: AgendaItemTable; number: string; copies: readonly ItemCopyTable[]}

/**
 * Builds the printable enclosure of one secret agenda item, with a numbered copy for each member to whom a copy was
 * issued.
 */
export function buildSecretEnclosureSheet({row, item, number, copies}: SecretEnclosureData) {
  return {
    ...buildMeetingHeading(row),
    title: `เอกสารประกอบวาระที่ ${number} การประชุม${prependSpaceIfAbbreviated(row.committeeName)}`,
    crumbs: [],
    back: agendaItemPath(item),
    secrecy: thai(`agenda.secrecy.${item.secrecy}`),
    copies: copies.map((copy, at) => ({
      isFirst: at === 0,
      line: `ฉบับที่ ${copy.number} จาก ${copies.length} ฉบับ ${copy.memberName}`,
      subject: item.title,
      ...itemTexts(item),
    })),
  }
}
