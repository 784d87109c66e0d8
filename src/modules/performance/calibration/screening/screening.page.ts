import {can} from '#core'
import {formatDay, fullName} from '#thai'
import {type FormState, formPage} from '#web'
import type {PageReader} from '../../reader.ts'
import {appraisalsPath, roundName, roundSubject} from '../../round/round.ts'
import {type Directory, officeNamed, pathWith, screeningSubject, spreadPath} from '../calibration.ts'
import type {FollowedRound} from '../rounds-followed.store.ts'
import type {AppraisalOpinionTable, AppraisalScreeningTable} from '../tables.ts'
import type {OpinionRow} from './screening.store.ts'
import {answerPath, answers, opinionsPath, screeningPath} from './screening.ts'

type ScreeningPageData = {
  round: FollowedRound
  screening: AppraisalScreeningTable | null
  committee: string | null
  opinions: readonly OpinionRow[]
  directory: Directory
}

/** What an opinion is about: an official, an office or the whole list. */
const subjectOf = (row: OpinionRow, directory: Directory, {t}: PageReader): string => {
  const {title, firstName, surname} = row
  if (title !== null && firstName !== null && surname !== null) return fullName({title, firstName, surname})
  return officeNamed(directory, row.unitId) ?? t('calibration.opinion.all')
}

/** The committee and its opinions, shown beside the chart of a round. */
export function screeningShown(
  {round, screening, committee, opinions, directory}: ScreeningPageData,
  reader: PageReader,
) {
  const {ability, t} = reader
  const keeps = can(ability, 'edit', roundSubject, round)
  return {
    committee,
    name: keeps && round.state === 'open' && opinions.length === 0 ? screeningPath(round.id) : null,
    opine:
      round.state === 'open' && screening && can(ability, 'opine', screeningSubject, screening)
        ? opinionsPath(round.id)
        : null,
    opinions: opinions.map((row) => ({
      id: row.id,
      about: subjectOf(row, directory, reader),
      badge: {
        tone: row.agrees === 1 ? 'good' : row.answer === null ? 'attention' : 'info',
        label: t(`calibration.opinion.${row.agrees === 1 ? 'agrees' : 'differs'}`),
      },
      opinion: row.opinion,
      meeting: t('calibration.opinion.meeting', {number: row.meetingNumber, day: row.heldOn}),
      answered:
        row.answer === null
          ? null
          : t(`calibration.opinion.answered.${row.answer}`, {
              day: row.answeredOn ?? '',
              reason: row.answerReason ?? '',
            }),
      answer: keeps && row.agrees === 0 && row.answer === null ? answerPath(round.id, row.id) : null,
    })),
  }
}
export type ScreeningShown = ReturnType<typeof screeningShown>

const placeOf = (round: FollowedRound, reader: PageReader) => ({
  above: [
    {label: reader.t('appraisalRound.many'), href: appraisalsPath},
    {label: reader.t('calibration.spread.title'), href: pathWith(spreadPath, {round: round.id})},
  ],
  back: pathWith(spreadPath, {round: round.id}),
  lead: roundName(round, reader),
})

export function committeePage(
  round: FollowedRound,
  {
    committees,
    screening,
  }: {committees: readonly {id: string; name: string}[]; screening: AppraisalScreeningTable | null},
  formState: FormState,
  reader: PageReader,
) {
  const {t} = reader
  const options = committees.map(({id, name}) => ({value: id, label: name}))
  return formPage(
    {
      ...placeOf(round, reader),
      title: t('calibration.committee.title'),
      lead: t(committees.length === 0 ? 'calibration.committee.none' : 'calibration.committee.lead'),
      verb: t('calibration.committee.submit'),
      action: screeningPath(round.id),
      version: screening?.version ?? 0,
    },
    [{name: 'committeeId', kind: 'select', label: 'calibration.field.committeeId', options}],
    formState,
    t,
    {committeeId: screening?.committeeId ?? ''},
  )
}

type OpinionOf = {
  /** The official or office the opinion is about; null for the whole list. */
  about: string | null
  form: string | null
  unit: string | null
  meetings: readonly {id: string; number: number; year: number; heldOn: string}[]
}

export function opinionPage(
  round: FollowedRound,
  {about, form, unit, meetings}: OpinionOf,
  formState: FormState,
  reader: PageReader,
) {
  const {lang, t} = reader
  return formPage(
    {
      ...placeOf(round, reader),
      title: t('calibration.opine.title'),
      lead: t(meetings.length === 0 ? 'calibration.opine.noMeeting' : 'calibration.opine.lead', {
        about: about ?? t('calibration.opinion.all'),
      }),
      verb: t('calibration.opine.submit'),
      action: opinionsPath(round.id),
      hidden: [
        {name: 'form', value: form ?? ''},
        {name: 'unit', value: unit ?? ''},
      ],
    },
    [
      {
        name: 'meetingId',
        kind: 'select',
        label: 'calibration.field.meetingId',
        options: meetings.map(({id, number, year, heldOn}) => ({
          value: id,
          label: `${number}/${year} · ${formatDay(heldOn, lang, 'short')}`,
        })),
      },
      {
        name: 'agrees',
        kind: 'radios',
        label: 'calibration.field.agrees',
        options: [
          {value: 'yes', label: t('calibration.opinion.agrees')},
          {value: 'no', label: t('calibration.opinion.differs')},
        ],
      },
      {name: 'opinion', kind: 'textarea', label: 'calibration.field.opinion', optional: true, max: 8000, rows: 4},
    ],
    formState,
    t,
    {meetingId: meetings[0]?.id ?? ''},
  )
}

export function answerPage(round: FollowedRound, row: AppraisalOpinionTable, formState: FormState, reader: PageReader) {
  const {t} = reader
  return formPage(
    {
      ...placeOf(round, reader),
      title: t('calibration.answer.title'),
      lead: row.opinion ?? '',
      verb: t('calibration.answer.submit'),
      action: answerPath(round.id, row.id),
      version: row.version,
    },
    [
      {
        name: 'answer',
        kind: 'radios',
        label: 'calibration.field.answer',
        options: answers.map((value) => ({
          value,
          label: t(`calibration.answer.${row.appraisalId === null ? 'list' : 'person'}.${value}`),
        })),
      },
      {name: 'answeredOn', kind: 'date', label: 'calibration.field.answeredOn'},
      {name: 'answerReason', kind: 'textarea', label: 'calibration.field.answerReason', max: 8000, rows: 4},
    ],
    formState,
    t,
  )
}
