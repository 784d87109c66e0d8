import {type FieldDefinition, type FormState, formPage} from '#web'
import {itemPath} from '../agenda/agenda-item.ts'
import {meetingSubject, roomPath} from '../meeting/meeting.ts'
import type {Sitting} from '../meeting/meeting-file.ts'
import {type MeetingReader, meetingCrumbs} from '../meeting/meeting-reading.ts'
import {quorumValues} from '../meeting/now.page.ts'
import type {Seat} from '../meeting/seat.store.ts'
import type {Remark} from '../minutes/minutes.store.ts'
import {presiderOf, quorumIn, takingPart, tookPart} from '../room/sitting.ts'
import type {AgendaItemTable, BallotTable} from '../tables.ts'
import {decidesPenalty, penaltyChoices} from './penalty.ts'
import {answerField} from './resolution.ts'
import {type VoteWay, voteWays} from './vote.ts'

type ResolutionPageData = {sitting: Sitting; item: AgendaItemTable}

const placeOf = ({sitting, item}: ResolutionPageData, form: string, end: string, t: MeetingReader['t']) => ({
  title: t(`resolution.${form}.title`),
  lead: item.title,
  verb: t(`resolution.${form}.submit`),
  above: [...meetingCrumbs(sitting.row, t), {label: item.title, href: itemPath(item)}],
  action: `${itemPath(item)}/${end}`,
  back: itemPath(item),
})

const choicesOf = (t: MeetingReader['t'], ...values: string[]) =>
  values.map((value) => ({value, label: t(`resolution.choice.${value}`)}))

/** A draft of the resolution. Minutes are confirmed in the words of the agenda. */
function draftOf({proposal, kind, sourceSubject, title}: AgendaItemTable, t: MeetingReader['t']): string {
  if (proposal !== null) return proposal
  if (kind) return t(`agenda.model.${kind}`)
  return sourceSubject === meetingSubject ? title : ''
}

const corrected: FieldDefinition = {
  name: 'corrected',
  kind: 'checkbox',
  label: 'resolution.field.corrected',
  help: 'resolution.field.correctedHelp',
}

const penalty: FieldDefinition = {
  name: 'penalty',
  kind: 'radios',
  label: 'resolution.field.penalty',
  help: 'resolution.field.penaltyHelp',
  options: penaltyChoices.map((value) => ({value, label: value})),
}

/** The fields of one way of voting, for the members who take part. */
export function voteFields(way: VoteWay, there: readonly Seat[], t: MeetingReader['t']): FieldDefinition[] {
  const casting: FieldDefinition = {
    name: 'casting',
    kind: 'select',
    label: 'resolution.field.casting',
    help: 'resolution.field.castingHelp',
    blank: 'resolution.field.noCasting',
    optional: true,
    options: choicesOf(t, 'for', 'against'),
  }
  const counts: FieldDefinition[] = [
    {name: 'for', kind: 'number', label: 'resolution.choice.for'},
    {name: 'against', kind: 'number', label: 'resolution.choice.against', help: 'resolution.field.abstainHelp'},
    casting,
  ]
  const names: FieldDefinition[] = [
    ...there.map(
      ({id, name}): FieldDefinition => ({
        name: `choice-${id}`,
        kind: 'radios',
        label: 'resolution.field.member',
        values: {name},
        options: choicesOf(t, 'for', 'against', 'abstain'),
      }),
    ),
    casting,
  ]
  return {assent: [], show: counts, secret: counts, 'by-name': names}[way]
}

type Confirming = {confirms: boolean; remarks: readonly Remark[]}

const answerOf = (remark: Remark): FieldDefinition => ({
  name: answerField(remark),
  kind: 'textarea',
  label: 'resolution.field.remark',
  values: {name: remark.memberName, text: remark.text},
  help: 'resolution.field.remarkHelp',
  optional: true,
  max: 8000,
  rows: 2,
})

/**
 * The form shows the fields of the chosen way of voting, below what speaks against a decision now. `confirms`: the
 * resolution confirms minutes that were sent to the members, whose `remarks` it can answer.
 */
export function votePage(
  read: ResolutionPageData & Confirming & {way: VoteWay},
  formState: FormState,
  {t}: MeetingReader,
) {
  const {sitting, item, way} = read
  const recusals = sitting.recusals.filter(({itemId}) => itemId === item.id)
  const quorum = quorumIn(sitting, recusals)
  const there = takingPart(sitting, recusals)
  const presider = presiderOf(there, sitting.row)
  const place = placeOf(read, 'vote', 'resolution', t)
  const page = formPage(
    {...place, back: roomPath(sitting.row.id), version: item.version, hidden: [{name: 'way', value: way}]},
    [
      ...voteFields(way, there, t),
      {name: 'text', kind: 'textarea', label: 'resolution.field.text', max: 20_000, rows: 5},
      ...(decidesPenalty(item) ? [penalty] : []),
      ...read.remarks.map(answerOf),
      ...(read.confirms ? [corrected] : []),
    ],
    formState,
    t,
    {text: draftOf(item, t)},
  )
  return {
    ...page,
    ways: voteWays.map((each) => ({
      label: t(`resolution.way.${each}`),
      href: `${place.action}?way=${each}`,
      current: each === way,
    })),
    standing: {
      tone: quorum.holds ? 'info' : 'attention',
      title: t(quorum.holds ? 'room.quorumHolds' : 'room.quorumShort', quorumValues(quorum)),
      text: presider ? t('room.presides', {name: presider.name}) : t('room.problem.noPresider'),
      items: way === 'assent' ? [{text: t('resolution.assentAsks'), href: null}] : [],
    },
  }
}

/** Offers the members who took part; after a vote by name, only those who voted against. */
export const dissentFormPage = (
  read: ResolutionPageData & {ballots: readonly BallotTable[]},
  formState: FormState,
  {t}: MeetingReader,
) =>
  formPage(
    placeOf(read, 'dissent', 'dissents', t),
    [
      {
        name: 'memberId',
        kind: 'select',
        label: 'resolution.dissent.member',
        options: tookPart(read.sitting, read.item, read.sitting.recusals)
          .filter(({id}) => read.ballots.every(({memberId, choice}) => memberId !== id || choice === 'against'))
          .map(({id, name}) => ({value: id, label: name})),
      },
      {name: 'reason', kind: 'textarea', label: 'resolution.dissent.reason', max: 8000},
    ],
    formState,
    t,
  )

export const taskFormPage = (read: ResolutionPageData, formState: FormState, {t}: MeetingReader) =>
  formPage(
    placeOf(read, 'task', 'tasks', t),
    [
      {name: 'what', kind: 'textarea', label: 'resolution.task.what', max: 2000},
      {name: 'who', kind: 'text', label: 'resolution.task.who', max: 240},
      {name: 'dueOn', kind: 'date', label: 'resolution.task.dueOn', optional: true},
    ],
    formState,
    t,
  )
