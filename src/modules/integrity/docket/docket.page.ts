// The page of a docket: what is next, the complaint, each step, who is accused and who works on it.
import type {Translate} from '#core'
import type {ShownFile} from '#services/files'
import {type History, historyModel} from '#services/history'
import {formatDay, type Lang} from '#thai'
import {optionalFact, type Panel, stagesOf} from '#web'
import {casesPath, complaintsPath, type DocketState, docketPath, docketStates, isEnd} from './docket.ts'
import type {Dossier} from './dossier.ts'
import type {Opened} from './lock.ts'
import {stateAfter, stateOf} from './standing.ts'
import type {DocketTable} from './tables.ts'


/**
 * The stages of the progress indicator, which summarise the docket states. Each stage is named after its first state
 * and lasts until the next stage.
 */
const stages = ['received', 'grieved', 'investigating', 'minor', 'report', 'no-grounds', 'appealed', 'final'] as const
type Stage = (typeof stages)[number]

const expected: Stage[] = ['investigating', 'minor', 'report', 'no-grounds', 'final']

const stageOf = (state: DocketState): Stage =>
  stages.findLast((first) => docketStates.indexOf(first) <= docketStates.indexOf(state)) ?? 'received'

/** Builds a docket's progress indicator. Skipped stages are omitted, so that they do not look completed. */
export function docketStages({docket, steps}: Dossier, lang: Lang, t: Translate) {
  const days = new Map<Stage, string>([['received', docket.receivedOn]])
  for (const step of steps) {
    const state = stateAfter(step)
    if (state && !days.has(stageOf(state))) days.set(stageOf(state), step.onDay)
  }
  if (docket.closedOn) days.set('final', docket.closedOn)
  const reached = stageOf(docket.state)
  const ahead: Stage[] = docket.kind === 'grievance' ? ['grieved', 'final'] : expected
  const path = stages.filter(
    (stage, at) => stage === reached || (at < stages.indexOf(reached) ? days.has(stage) : ahead.includes(stage)),
  )
  return stagesOf(path, reached, (stage) => {
    const day = days.get(stage)
    return {label: t(`docket.stage.${stage}`), on: day ? formatDay(day, lang, 'short') : null}
  })
}

export const stateBadge = (state: DocketState, t: Translate) => ({
  tone: isEnd(state) ? 'neutral' : state === 'received' ? 'attention' : 'info',
  label: t(`docket.state.${state}`),
})

const listCrumb = ({caseOn}: Pick<DocketTable, 'caseOn'>, t: Translate) =>
  caseOn === null ? {label: t('docket.complaints'), href: complaintsPath} : {label: t('docket.cases'), href: casesPath}

/** Builds the breadcrumbs for a subpage of a docket. */
export const docketCrumbs = (docket: DocketTable, t: Translate) => [
  listCrumb(docket, t),
  {label: docket.reference, href: docketPath(docket.id)},
]

/** A link to a step that the user can take now. `next` marks the expected next step. */
export type StepLink = {kind: string; accusedId: string | null; label: string; href: string; next: boolean}

export type Sections = {top: Panel[]; main: Panel[]; aside: Panel[]}

type Beside = {
  ways: StepLink[]
  steps: object[]
  waiting: object[]
  returned: object[]
  files: ShownFile[]
  sections: Sections
  panels: Panel[]
  people: {of: Map<string, readonly object[]>; add: object[]} & Record<
    'correct' | 'reword' | 'withdraw' | 'reinstate',
    object | null
  >
  history: History
}

const stepsInView = 6

const texts = ['against', 'what', 'whenWhere', 'evidence', 'witnesses'] as const

export function docketPage(
  opened: Opened,
  {ways: links, history, people, ...beside}: Beside,
  lang: Lang,
  t: Translate,
) {
  const {docket} = opened
  return {
    id: docket.id,
    reference: docket.reference,
    isGrievance: docket.kind === 'grievance',
    state: docket.state,
    title: t('docket.title', {reference: docket.reference}),
    crumbs: [listCrumb(docket, t), {label: docket.reference, href: null}],
    lead: docket.title,
    badge: stateBadge(docket.state, t),
    stages: docketStages(opened, lang, t),
    next: links.filter(({next}) => next),
    otherWays: links.filter(({next}) => !next).map((link) => ({...link, icon: 'plus'})),
    texts: texts.flatMap((name) => optionalFact(t(`docket.field.${name}`), docket[name])),
    facts: [
      ...optionalFact(t('docket.field.receivedOn'), formatDay(docket.receivedOn, lang, 'long')),
      ...optionalFact(t('docket.field.channel'), t(`docket.channel.${docket.channel}`)),
      ...optionalFact(t('docket.field.sender'), docket.sender),
      ...optionalFact(t('docket.field.letter'), docket.letter),
      ...optionalFact(t('docket.field.category'), t(`docket.category.${docket.category}`)),
      ...optionalFact(t('docket.field.desk'), docket.desk && t(`docket.desk.${docket.desk}`)),
    ],
    accused: opened.accused.map((who) => {
      const state = stateOf({...opened, who})
      const post = [who.post, who.agency].filter(Boolean).join(' ')
      return {id: who.id, name: who.name, post, state, badge: stateBadge(state, t), ways: people.of.get(who.id) ?? []}
    }),
    accusedNames: opened.accused.map(({name}) => name).join(', '),
    accusing: people.add,
    correction: people.correct,
    rewording: people.reword,
    withdrawal: people.withdraw,
    reinstatement: people.reinstate,
    withdrawnFor: opened.steps.find(({kind}) => kind === 'entry-withdrawn')?.words ?? null,
    ...beside,
    latestSteps: beside.steps.slice(0, stepsInView),
    earlierSteps: beside.steps.slice(stepsInView),
    ...historyModel(history),
  }
}
