// Builds the sections of a meeting pack. Every reader's pack has the same sections, so page numbers are the same for
// everyone. A placeholder replaces a section that the reader may not read.
import {translator} from '#core'
import type {PdfParagraph, PdfSection} from '#lib/pdf'
import type {FileConversionMetadata, FileTable} from '#services/files'
import {agendaParts} from '../agenda/agenda-item.ts'
import {formatItemBackground} from '../agenda/item-annex.ts'
import {prependSpaceIfAbbreviated} from '../committee/committee.ts'
import {buildMeetingHeading, highestSecrecyLabel} from '../meeting/agenda.paper.ts'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {meetingSubject} from '../meeting/meeting.ts'
import {minutesSectionId} from './pack.ts'
import {type PackItemVisibility, type PackMinutes, splitMinutesIntoParts} from './pack-minutes.paper.ts'

/**
 * A file enclosed with an agenda item. `way` is `joined` if its pages are merged into the PDF, or `attached` if it is a
 * PDF attachment. Any other value is the reason why the file is only listed.
 */
export type PackEnclosure = {
  /**
   * `id` identifies the enclosure's section in the meeting pack. `replaces` lists the IDs of earlier versions of the
   * file, whose page numbers this section reuses.
   */
  id: string
  replaces: string[]
  number: string
  name: string
  file: FileTable
  rendition: FileConversionMetadata
  way: 'joined' | 'attached' | 'other' | 'encrypted' | 'broken' | 'too-large'
}

/** The notes and questions that a deferred item carries over from earlier meetings. */
type CarriedOverContent = {
  from: string
  notes: {label: string; text: string; isWithheld: boolean}[]
  questions: string[]
}

export type PackItem = PackItemVisibility & {
  enclosures: PackEnclosure[]
  minutes: PackMinutes | null
  carried: CarriedOverContent | null
  /** Set if the reader was once recused from this item, or from an item in its minutes, and may lack its pages. */
  isReadmitted: boolean
}

/**
 * A section of a meeting pack. If `isAbsent` is set, the section is omitted, and at most one placeholder page says why.
 */
export type PackSection = PdfSection & {isAbsent?: boolean; isReadmitted?: boolean; rendition?: FileConversionMetadata}

export type MeetingPack = {row: MeetingRow; edition: number; items: PackItem[]}

const thai = translator('th')
const t = (key: string, values = {}) => thai(`pack.paper.${key}`, values)
const note = (text: string): PdfParagraph => ({style: 'note', text})
const isSecret = ({item}: PackItemVisibility) => item.secrecy !== 'open'
const isOnAgenda = ({item}: PackItem) => item.state !== 'withdrawn'

export const formatMeetingPackTitle = (row: MeetingRow): string =>
  `${t('title')}${prependSpaceIfAbbreviated(row.committeeName)} ${buildMeetingHeading(row).nth}`

/**
 * Lists the enclosures whose content goes into the PDF. The PDF's layout refers to them by their index in this list.
 */
export const listEmbeddedEnclosures = ({items}: MeetingPack): PackEnclosure[] =>
  items.flatMap(({leftOut, enclosures}) =>
    leftOut ? [] : enclosures.filter(({way}) => way === 'joined' || way === 'attached'),
  )

/**
 * Lists the agenda items that appear in one user's copy of the meeting papers (the pack). If the pack contains an
 * earlier meeting's minutes, the items shown in those minutes count too.
 */
export const listIncludedPackItems = ({items}: MeetingPack) =>
  items
    .flatMap((each): PackItemVisibility[] => (each.leftOut ? [] : [each, ...(each.minutes?.items ?? [])]))
    .flatMap(({item, leftOut}) => (leftOut ? [] : item))

/** Returns the pack with nothing left out, as for a user who may read everything. */
export const toUnrestrictedPack = (pack: MeetingPack): MeetingPack => ({
  ...pack,
  items: pack.items.map(({minutes, ...each}) => ({
    ...each,
    leftOut: null,
    minutes: minutes && {...minutes, items: minutes.items.map((earlier) => ({...earlier, leftOut: null}))},
  })),
})

/**
 * Builds a pack's sections: cover, table of contents, items, minutes and enclosures. `lost` holds the IDs of files that
 * can no longer be read.
 */
export function buildPackSections(pack: MeetingPack, lost: ReadonlySet<string>): PackSection[] {
  const included = listEmbeddedEnclosures(pack)
  const footer = `${pack.row.committeeName} ${buildMeetingHeading(pack.row).nth}`
  const contents = {
    content: {blocks: buildTableOfContents(toUnrestrictedPack(pack))},
    instead: buildTableOfContents(pack),
  }
  return [
    buildCover(pack),
    {id: 'contents', ...contents, bookmark: {title: t('contents'), nested: false}, footer},
    ...pack.items
      .filter(isOnAgenda)
      .flatMap((each) =>
        [
          itemSection(each, footer),
          ...minutesSections(each),
          ...each.enclosures
            .filter(({way}) => way === 'joined')
            .map((enclosure) => enclosureSection(each, enclosure, included.indexOf(enclosure), lost)),
        ].map((section) => (each.isReadmitted && !section.isAbsent ? {...section, isReadmitted: true} : section)),
      ),
  ]
}

function buildCover(pack: MeetingPack): PdfSection {
  const {row, edition} = pack
  const {nth, when, where} = buildMeetingHeading(row)
  const lines = [row.committeeName, nth, when, where, t(row.state === 'draft' ? 'draft' : 'edition', {edition})]
  if (row.state === 'cancelled') lines.push(thai('meeting.cancelled'))
  const mark = highestSecrecyLabel(listIncludedPackItems(pack))
  return {
    id: 'cover',
    content: {
      blocks: [{style: 'title', text: t('title')}, ...lines.map((text): PdfParagraph => ({style: 'subtitle', text}))],
    },
    ...(mark && {mark}),
  }
}

/**
 * Returns an agenda item's label for the pack's table of contents and PDF bookmarks. A secret item's title is omitted,
 * because the contents page and the bookmarks are not handled as secret.
 */
function contentsLabel(each: PackItem): string {
  const {item, number, leftOut} = each
  if (leftOut) return `${number} ${t('leftOut')}`
  return `${number} ${isSecret(each) ? t('secretItem') : item.title}`
}

function buildTableOfContents({items}: MeetingPack): PdfParagraph[] {
  const entries = (each: PackItem): PdfParagraph[] => {
    if (!isOnAgenda(each)) return [{style: 'entry', text: `${each.number} ${thai('agenda.state.withdrawn')}`}]
    const enclosures = each.leftOut || isSecret(each) ? [] : enclosureEntries(each)
    return [{style: 'entry', text: contentsLabel(each), pageOf: each.item.id}, ...enclosures]
  }
  return [
    {style: 'heading', text: t('contents')},
    ...agendaParts.flatMap((part): PdfParagraph[] => {
      const own = items.filter(({item}) => item.part === Number(part))
      const heading = t('part', {part, name: thai(`agenda.part.${part}`)})
      const none: PdfParagraph = {style: 'entry', text: t('none')}
      return [{style: 'label', text: heading}, ...(own.length > 0 ? own.flatMap(entries) : [none])]
    }),
  ]
}

const whyNoPages = ({outcome}: FileConversionMetadata) =>
  ['unfaithful', 'linked', 'waiting'].includes(outcome) ? `${t(`why.${outcome}`)} ` : ''

const enclosureEntry = ({id, number, name, way, rendition}: PackEnclosure): PdfParagraph =>
  way === 'joined'
    ? {style: 'subentry', text: `${number} ${name}`, pageOf: id}
    : {style: 'subentry', text: `${number} ${name} (${whyNoPages(rendition)}${t(`way.${way}`)})`}

const minutesTitle = ({document}: PackMinutes) => t('minutesOf', {nth: document.number})

function enclosureEntries({item, minutes, enclosures}: PackItem): PdfParagraph[] {
  const entries = enclosures.map(enclosureEntry)
  if (!minutes) return entries
  return [{style: 'subentry', text: minutesTitle(minutes), pageOf: minutesSectionId(item.id, 'head')}, ...entries]
}

const secrecyMarkAndStamp = (each: PackItemVisibility) =>
  isSecret(each) && !each.leftOut ? {mark: thai(`agenda.secrecy.${each.item.secrecy}`), stamp: each.item.id} : {}

function itemSection(each: PackItem, footer: string): PackSection {
  const {item, number, leftOut, carried} = each
  const notes = carried?.notes ?? []
  const readable = notes.filter(({isWithheld}) => !isWithheld)
  const enclosures = enclosureEntries(each)
  const hasMinutes = each.minutes || each.enclosures.some(({file}) => file.subject === meetingSubject)
  const part = (label: string, text: string | null): PdfParagraph[] =>
    text
      ? [
          {style: 'label', text: label},
          {style: 'text', text},
        ]
      : []
  const blocksWith = (shown: CarriedOverContent['notes']): PdfParagraph[] => [
    note(t('part', {part: item.part, name: thai(`agenda.part.${item.part}`)})),
    {style: 'heading', text: `${number} ${item.title}`},
    ...(item.sourceSubject === meetingSubject && !hasMinutes ? [note(t('minutes'))] : []),
    ...(carried ? [note(carried.from)] : []),
    ...part(thai('agenda.field.background'), formatItemBackground(item)),
    ...shown.flatMap(({label, text}) => part(label, text)),
    ...part(thai('agenda.carriedQuestions'), carried?.questions.join('\n') ?? null),
    ...part(thai('agenda.field.proposal'), item.proposal),
    ...(enclosures.length > 0 ? [{style: 'label', text: thai('agenda.papers.many')} as const] : []),
    ...enclosures,
  ]
  return {
    id: item.id,
    content: {blocks: blocksWith(notes)},
    ...(readable.length < notes.length && {instead: blocksWith(readable)}),
    isAbsent: leftOut !== null,
    ...(leftOut && {instead: [{style: 'text', text: t(leftOut, {number})}, note(t('numbersSkip'))]}),
    bookmark: {title: contentsLabel(each), nested: false},
    footer: `${t('item', {number})} · ${footer}`,
    ...secrecyMarkAndStamp(each),
  }
}

function minutesSections(each: PackItem): PackSection[] {
  if (!each.minutes) return []
  const title = minutesTitle(each.minutes)
  return splitMinutesIntoParts(each.minutes).map(({key, blocks, shown, restricted}, at) => ({
    id: minutesSectionId(each.item.id, key),
    content: {blocks},
    instead: each.leftOut ? [] : shown,
    isAbsent: Boolean(each.leftOut ?? restricted?.leftOut),
    ...(at === 0 && {bookmark: {title, nested: true}}),
    footer: `${each.number} ${title}`,
    ...secrecyMarkAndStamp(each),
    ...(restricted && secrecyMarkAndStamp(restricted)),
  }))
}

function enclosureSection(
  each: PackItem,
  enclosure: PackEnclosure,
  at: number,
  lost: ReadonlySet<string>,
): PackSection {
  const {id, number, name, file, rendition} = enclosure
  const content = rendition.outcome === 'picture' ? {picture: at} : {pdf: at, pages: rendition.pages}
  if (each.leftOut) return {id, content, instead: [], isAbsent: true}
  return {
    id,
    content,
    rendition,
    isAbsent: lost.has(file.id),
    ...(lost.has(file.id) && {instead: [note(`${number} ${name} (${t('way.broken')})`)]}),
    bookmark: {title: isSecret(each) ? number : `${number} ${name}`, nested: true},
    footer: `${number} ${name}`,
    ...secrecyMarkAndStamp(each),
  }
}
