import type {ShownFile} from '#services/files'
import type {TimelineEvent} from '#services/history'
import {confirmButton, type FieldDefinition, type FormState, formPage, type Panel} from '#web'
import {kindOn} from '../committee/committee-kind.ts'
import type {MeetingRow} from '../meeting/meeting.store.ts'
import {isOver, meetingPath, roomPath} from '../meeting/meeting.ts'
import {type MeetingReader, mayKeep, meetingCrumbs} from '../meeting/meeting-reading.ts'
import {itemBadge} from '../meeting/now.page.ts'
import {type DecisionRead, decisionOf} from '../resolution/decision.page.ts'
import type {AgendaItemTable, ItemPartyTable} from '../tables.ts'
import {itemPath, parts, secrecies} from './agenda-item.ts'
import {copiesCard} from './item-copy.page.ts'
import {isOut} from './recusal.ts'
import type {ItemCopyTable, KeeperRecusalTable} from './tables.ts'

const field = (name: string) => `agenda.field.${name}`

type Form = {
  row: MeetingRow
  item: AgendaItemTable | null
  parties: readonly ItemPartyTable[]
  part: string
  /** The form was opened from the room and leads back there. */
  fromRoom?: boolean
}

export function itemFormPage(
  {row, item, parties, part, fromRoom = false}: Form,
  formState: FormState,
  {t}: MeetingReader,
) {
  const kinds = kindOn(row.committeeKind, row.heldOn).itemKinds
  const back = item ? itemPath(item) : meetingPath(row.id)
  const key = item ? 'edit' : 'new'
  const fields: FieldDefinition[] = [
    {
      name: 'part',
      kind: 'radios',
      label: field('part'),
      options: parts.map((value) => ({value, label: `${value} ${t(`agenda.part.${value}`)}`})),
    },
    ...(kinds.length === 0
      ? []
      : [
          {
            name: 'kind',
            kind: 'select',
            label: field('kind'),
            help: field('kindHelp'),
            optional: true,
            blank: 'agenda.noKind',
            options: kinds.map((value) => ({value, label: t(`agenda.kind.${value}`)})),
          } as const,
        ]),
    {name: 'title', kind: 'text', label: field('title'), max: 240},
    {name: 'background', kind: 'textarea', label: field('background'), optional: true, max: 20_000, rows: 6},
    {name: 'proposal', kind: 'textarea', label: field('proposal'), optional: true, max: 20_000},
    {name: 'parties', kind: 'textarea', label: field('parties'), help: field('partiesHelp'), optional: true, rows: 3},
    {
      name: 'secrecy',
      kind: 'radios',
      label: field('secrecy'),
      help: field('secrecyHelp'),
      options: secrecies.map((value) => ({value, label: t(`agenda.secrecy.${value}`)})),
    },
  ]
  return formPage(
    {
      title: t(`agenda.${key}.title`),
      lead: t(`agenda.${key}.lead`),
      verb: t(`agenda.${key}.submit`),
      above: meetingCrumbs(row, t),
      action: item ? `${back}/edit` : `${back}/items`,
      back: fromRoom ? roomPath(row.id) : back,
      hidden: fromRoom ? [{name: 'from', value: 'room'}] : [],
      ...(item ? {version: item.version} : {}),
    },
    fields,
    formState,
    t,
    {
      part: item ? String(item.part) : part,
      kind: item?.kind ?? '',
      title: item?.title ?? '',
      background: item?.background ?? '',
      proposal: item?.proposal ?? '',
      parties: parties.map(({name}) => name).join('\n'),
      secrecy: item?.secrecy ?? 'open',
    },
  )
}

type Place = {row: MeetingRow; item: AgendaItemTable; number: string}

const placeOf = ({row, item}: Place, form: string, end: string, t: MeetingReader['t']) => ({
  title: t(`agenda.${form}.title`),
  lead: item.title,
  verb: t(`agenda.${form}.submit`),
  above: [...meetingCrumbs(row, t), {label: item.title, href: itemPath(item)}],
  action: `${itemPath(item)}/${end}`,
  back: itemPath(item),
  version: item.version,
})

export const withdrawalFormPage = (place: Place, formState: FormState, {t}: MeetingReader) =>
  formPage(
    placeOf(place, 'withdrawal', 'withdrawal', t),
    [{name: 'reason', kind: 'textarea', label: field('reason'), max: 2000}],
    formState,
    t,
  )

export const papersFormPage = (place: Place, formState: FormState, {t}: MeetingReader) =>
  formPage(
    placeOf(place, 'papers', 'papers', t),
    [{name: 'files', kind: 'file', label: field('files'), help: field('filesHelp'), multiple: true}],
    formState,
    t,
  )

export type ItemRead = DecisionRead & {
  /** The reader's own note, which nobody else sees. */
  note: string | null
  papers: readonly ShownFile[]
  copies: readonly ItemCopyTable[]
  parties: readonly ItemPartyTable[]
  /** Secretaries without a seat on the committee whom the item concerns. */
  keepers: readonly KeeperRecusalTable[]
  leaders: readonly {leaderId: string; officialId: string}[]
  from: {href: string; number: number; year: number} | null
  /** From the department that brought the matter. */
  brought: Panel[]
  panels: Panel[]
  history: {events: TimelineEvent[]; all: string | null}
}

export function itemPage(read: ItemRead, reader: MeetingReader) {
  const {sitting, item, papers, from, panels, history} = read
  const {t} = reader
  const {row} = sitting
  const keeps = mayKeep(row, reader)
  const prepares = keeps && !isOver(row) && item.state === 'waiting'
  const path = itemPath(item)
  return {
    title: item.title,
    crumbs: [...meetingCrumbs(row, t), {label: sitting.numbers.get(item.id) ?? item.title, href: null}],
    badge: itemBadge(item.state, t),
    lead: t('agenda.lead', {
      number: sitting.numbers.get(item.id) ?? '-',
      part: t(`agenda.part.${item.part}`),
      secrecy: t(`agenda.secrecy.${item.secrecy}`),
    }),
    from: from ? {href: from.href, label: t('agenda.from', {number: from.number, year: from.year})} : null,
    edit: prepares ? `${path}/edit` : null,
    menu: prepares ? [{label: t('agenda.withdrawal.title'), href: `${path}/withdrawal`, icon: 'close'}] : [],
    room: keeps && (row.state === 'open' || row.state === 'called') ? `${meetingPath(row.id)}/room` : null,
    kind: item.kind ? t(`agenda.kind.${item.kind}`) : null,
    background: item.background,
    proposal: item.proposal,
    note: {text: read.note, edit: `${path}/note`},
    papers,
    addPapers: keeps && !isOver(row) ? `${path}/papers` : null,
    removals:
      keeps && !isOver(row)
        ? papers.map((paper) =>
            confirmButton(
              {
                action: `${path}/papers/${paper.id}/removal`,
                label: t('agenda.removePaper', {name: paper.name}),
                what: t('agenda.removePaperWhat'),
                danger: true,
              },
              t,
            ),
          )
        : [],
    copies: keeps ? copiesCard({row, item}, read.copies) : null,
    concerned: keeps ? concernedOf(read, reader) : null,
    decision: decisionOf(read, keeps, reader),
    brought: read.brought,
    panels,
    history: history.events,
    allHistory: history.all,
  }
}

/** The people it concerns and the members who must leave. Only the secretary sees this. */
function concernedOf({sitting, item, parties, keepers, leaders}: ItemRead, {t}: MeetingReader) {
  const own = sitting.recusals.filter(({itemId}) => itemId === item.id)
  const deals = !isOver(sitting.row) && (item.state === 'waiting' || item.state === 'open')
  return {
    parties: parties.map(({name, officialId}) => ({name, note: officialId ? null : t('agenda.notOfficial')})),
    superiors: leaders.flatMap(({leaderId, officialId}) => {
      const seat = sitting.seats.find((each) => each.officialId === leaderId && each.counts)
      const party = parties.find((each) => each.officialId === officialId)
      if (!deals || !seat || !party || own.some(({memberId}) => memberId === seat.id)) return []
      return [t('room.perhapsSuperior', {name: seat.name, party: party.name})]
    }),
    recuse: deals ? `${itemPath(item)}/recusals` : null,
    keepers: keepers
      .filter(({liftedAt}) => liftedAt === null)
      .map(({name, ground}) => t('agenda.keptByAnother', {name, ground: t(`meeting.ground.${ground}`)})),
    recusals: own.map((each) => {
      const name = sitting.seats.find(({id}) => id === each.memberId)?.name ?? ''
      const standing = each.liftedAt !== null ? 'back' : each.kept === 1 ? 'kept' : 'out'
      const votes = {for: each.keepVotesFor ?? 0, of: each.keepVotesOf ?? 0}
      return {
        name,
        badge: {tone: standing === 'out' ? 'attention' : 'neutral', label: t(`room.recusal.${standing}`)},
        ground: t(`meeting.ground.${each.ground}`),
        way: t(`room.way.${each.way}`),
        note: each.note,
        votes: each.keepVotesFor === null ? null : t('room.keepVotes', votes),
        lift:
          deals && isOut(each) && !(each.way === 'found' && each.ground === 'party')
            ? confirmButton(
                {
                  action: `${itemPath(item)}/recusals/${each.id}/lifting`,
                  label: t('room.lift.label'),
                  what: t('room.lift.what', {name}),
                },
                t,
              )
            : null,
      }
    }),
  }
}
