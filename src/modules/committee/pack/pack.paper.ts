// What stands in a pack. Every pack of a meeting has the same sections, so its page numbers are the same for all; where the
// reader may not read a section, something else is printed instead.
import {translator} from '#core'
import type {Block, Book, Section} from '#lib/pdf'
import type {FileTable, Rendition} from '#services/files'
import {parts} from '../agenda/agenda-item.ts'
import {afterWord} from '../committee/committee.ts'
import {documentHead, secrecyMark} from '../meeting/agenda.paper.ts'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {meetingSubject} from '../meeting/meeting.ts'
import type {AgendaItemTable} from '../tables.ts'

/** `way`: its pages are `joined`, the file is `attached`, or it is only listed, for that reason. */
export type PackEnclosure = {
  number: string
  name: string
  file: FileTable
  rendition: Rendition
  way: 'joined' | 'attached' | 'other' | 'encrypted' | 'broken' | 'too-large'
}

/** `leftOut`: why the item is not in this pack. `apart`: its reader may read it, but gets it by another way. */
export type PackItem = {
  item: AgendaItemTable
  number: string
  leftOut: 'withheld' | 'apart' | null
  enclosures: PackEnclosure[]
}

export type Pack = {row: MeetingRow; edition: number; items: PackItem[]}

const thai = translator('th')
const t = (key: string, values = {}) => thai(`pack.paper.${key}`, values)
const note = (text: string): Block => ({style: 'note', text})
const isSecret = ({item}: PackItem) => item.secrecy !== 'open'
const isOnAgenda = ({item}: PackItem) => item.state !== 'withdrawn'

const packTitle = (row: MeetingRow): string => `${t('title')}${afterWord(row.committeeName)} ${documentHead(row).nth}`

/** The enclosures whose bytes go into the book, in the order in which it names them. */
export const enclosuresIn = ({items}: Pack): PackEnclosure[] =>
  items.flatMap(({leftOut, enclosures}) =>
    leftOut ? [] : enclosures.filter(({way}) => way === 'joined' || way === 'attached'),
  )

/** `lost`: the ids of files that can no longer be read. */
export function bookOf(pack: Pack, lost: ReadonlySet<string>): Book {
  const included = enclosuresIn(pack)
  const footer = `${pack.row.committeeName} ${documentHead(pack.row).nth}`
  const whole = {...pack, items: pack.items.map((each) => ({...each, leftOut: null}))}
  const contents = {content: {blocks: contentsOf(whole)}, instead: contentsOf(pack)}
  return {
    title: packTitle(pack.row),
    pageWord: t('page'),
    sections: [
      coverOf(pack),
      {id: 'contents', ...contents, bookmark: {title: t('contents'), nested: false}, footer},
      ...pack.items
        .filter(isOnAgenda)
        .flatMap((each) => [
          itemSection(each, footer),
          ...each.enclosures
            .filter(({way}) => way === 'joined')
            .map((enclosure) => enclosureSection(each, enclosure, included.indexOf(enclosure), lost)),
        ]),
    ],
    attachments: included.flatMap(({way, number, name, file: {id, mediaType}}, file) =>
      way === 'attached' && !lost.has(id) ? {name: `${number} ${name}`, mediaType, file} : [],
    ),
  }
}

function coverOf({row, edition, items}: Pack): Section {
  const {nth, when, where} = documentHead(row)
  const lines = [row.committeeName, nth, when, where, t(row.state === 'draft' ? 'draft' : 'edition', {edition})]
  if (row.state === 'cancelled') lines.push(thai('meeting.cancelled'))
  const mark = secrecyMark(items.flatMap(({item, leftOut}) => (leftOut ? [] : item)))
  return {
    id: 'cover',
    content: {
      blocks: [{style: 'title', text: t('title')}, ...lines.map((text): Block => ({style: 'subtitle', text}))],
    },
    ...(mark && {mark}),
  }
}

/** Contents and bookmarks are no secret pages, so they only number a secret item. */
function entryOf(each: PackItem): string {
  const {item, number, leftOut} = each
  if (leftOut) return `${number} ${t('leftOut')}`
  return `${number} ${isSecret(each) ? t('secretItem') : item.title}`
}

function contentsOf({items}: Pack): Block[] {
  const entries = (each: PackItem): Block[] => {
    if (!isOnAgenda(each)) return [{style: 'entry', text: `${each.number} ${thai('agenda.state.withdrawn')}`}]
    const enclosures = each.leftOut || isSecret(each) ? [] : each.enclosures
    return [{style: 'entry', text: entryOf(each), pageOf: each.item.id}, ...enclosures.map(enclosureEntry)]
  }
  return [
    {style: 'heading', text: t('contents')},
    ...parts.flatMap((part): Block[] => {
      const own = items.filter(({item}) => item.part === Number(part))
      const heading = t('part', {part, name: thai(`agenda.part.${part}`)})
      const none: Block = {style: 'entry', text: t('none')}
      return [{style: 'label', text: heading}, ...(own.length > 0 ? own.flatMap(entries) : [none])]
    }),
  ]
}

const whyNoPages = ({outcome}: Rendition) =>
  outcome === 'unfaithful' || outcome === 'waiting' ? `${t(`why.${outcome}`)} ` : ''

const enclosureEntry = ({number, name, file, way, rendition}: PackEnclosure): Block =>
  way === 'joined'
    ? {style: 'subentry', text: `${number} ${name}`, pageOf: file.id}
    : {style: 'subentry', text: `${number} ${name} (${whyNoPages(rendition)}${t(`way.${way}`)})`}

const marksOf = (each: PackItem) =>
  isSecret(each) && !each.leftOut ? {mark: thai(`agenda.secrecy.${each.item.secrecy}`), stamp: each.item.id} : {}

function itemSection(each: PackItem, footer: string): Section {
  const {item, number, leftOut, enclosures} = each
  const part = (label: string, text: string | null): Block[] =>
    text
      ? [
          {style: 'label', text: thai(label)},
          {style: 'text', text},
        ]
      : []
  const blocks: Block[] = [
    note(t('part', {part: item.part, name: thai(`agenda.part.${item.part}`)})),
    {style: 'heading', text: `${number} ${item.title}`},
    ...(item.sourceSubject === meetingSubject ? [note(t('minutes'))] : []),
    ...part('agenda.field.background', item.background),
    ...part('agenda.field.proposal', item.proposal),
    ...(enclosures.length > 0 ? [{style: 'label', text: thai('agenda.papers.many')} as const] : []),
    ...enclosures.map(enclosureEntry),
  ]
  return {
    id: item.id,
    content: {blocks},
    ...(leftOut && {instead: [{style: 'text', text: t(leftOut, {number})}, note(t('numbersSkip'))]}),
    bookmark: {title: entryOf(each), nested: false},
    footer: `${t('item', {number})} · ${footer}`,
    ...marksOf(each),
  }
}

function enclosureSection(each: PackItem, enclosure: PackEnclosure, at: number, lost: ReadonlySet<string>): Section {
  const {number, name, file, rendition} = enclosure
  const content = rendition.outcome === 'picture' ? {picture: at} : {pdf: at, pages: rendition.pages}
  if (each.leftOut) return {id: file.id, content, instead: []}
  return {
    id: file.id,
    content,
    ...(lost.has(file.id) && {instead: [note(`${number} ${name} (${t('way.broken')})`)]}),
    bookmark: {title: isSecret(each) ? number : `${number} ${name}`, nested: true},
    footer: `${number} ${name}`,
    ...marksOf(each),
  }
}
