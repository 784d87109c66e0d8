// The page of a docket: what is next, the complaint, each step, who is accused and who works on it.
import {type Translate, translateTerms} from '#core'
import type {FileView} from '#services/files'
import {type RecordTimeline, toHistoryViewModel} from '#services/history'
import {formatDay, type Lang} from '#thai'
import {buildStageProgress, optionalFact, type Panel} from '#web'
import {
  complaintsPath,
  type DocketState,
  disciplinaryCasesPath,
  docketPath,
  docketStates,
  isFinalDocketState,
} from './docket.ts'
import type {Dossier} from './dossier.ts'
import type {AuthorisedDossier} from './lock.ts'
import {deriveProceedingsState, docketStateAfterStep} from './state.ts'
import type {DocketTable} from './tables.ts'

/**
 * The stages shown in a docket's progress indicator. Each stage covers several consecutive docket states, and is named
 * after the first of them.
 */
const stages = ['received', 'grieved', 'investigating', 'minor', 'report', 'no-grounds', 'appealed', 'final'] as const
type Stage = (typeof stages)[number]

const usualStages: Stage[] = ['investigating', 'minor', 'report', 'no-grounds', 'final']

const findStage = (state: DocketState): Stage =>
  stages.findLast((first) => docketStates.indexOf(first) <= docketStates.indexOf(state)) ?? 'received'

/** Builds a docket's progress indicator. Skipped stages are omitted, so that they do not look completed. */
export function buildDocketProgressIndicator({docket, steps}: Dossier, lang: Lang, t: Translate) {
  const days = new Map<Stage, string>([['received', docket.receivedOn]])
  for (const step of steps) {
    const state = docketStateAfterStep(step)
    if (state && !days.has(findStage(state))) days.set(findStage(state), step.onDay)
  }
  if (docket.closedOn) days.set('final', docket.closedOn)
  const reached = findStage(docket.state)
  const ahead: Stage[] = docket.kind === 'grievance' ? ['grieved', 'final'] : usualStages
  const path = stages.filter(
    (stage, at) => stage === reached || (at < stages.indexOf(reached) ? days.has(stage) : ahead.includes(stage)),
  )
  return buildStageProgress(path, reached, (stage) => {
    const day = days.get(stage)
    return {label: t(`docket.stage.${stage}`), on: day ? formatDay(day, lang, 'short') : null}
  })
}

export const docketStateBadge = (state: DocketState, t: Translate) => ({
  tone: isFinalDocketState(state) ? 'neutral' : state === 'received' ? 'attention' : 'info',
  label: t(`docket.state.${state}`),
})

const listCrumb = ({caseOn}: Pick<DocketTable, 'caseOn'>, t: Translate) =>
  caseOn === null
    ? {label: t('docket.listTitle'), href: complaintsPath}
    : {label: t('docket.cases'), href: disciplinaryCasesPath}

/** Builds the breadcrumbs for a subpage of a docket. */
export const docketCrumbs = (docket: DocketTable, t: Translate) => [
  listCrumb(docket, t),
  {label: t('docket.title', {reference: docket.reference}), href: docketPath(docket.id)},
]

/** A link to a step that the user can take now. `next` marks the expected next step. */
export type StepLink = {kind: string; accusedId: string | null; label: string; href: string; next: boolean}

export type DocketPanels = {top: Panel[]; main: Panel[]; aside: Panel[]}

type DocketPageData = {
  ways: StepLink[]
  steps: object[]
  waiting: object[]
  returned: object[]
  files: FileView[]
  sections: DocketPanels
  panels: Panel[]
  people: {of: Map<string, readonly object[]>; add: object[]} & Record<
    'correct' | 'reword' | 'withdraw' | 'reinstate',
    object | null
  >
  history: RecordTimeline
}

const maxExpandedSteps = 6

const textColumns = ['against', 'what', 'whenWhere', 'evidence', 'witnesses'] as const

export function docketPage(
  opened: AuthorisedDossier,
  {ways: links, history, people, ...beside}: DocketPageData,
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
    badge: docketStateBadge(docket.state, t),
    stages: buildDocketProgressIndicator(opened, lang, t),
    next: links.filter(({next}) => next),
    otherWays: links.filter(({next}) => !next).map((link) => ({...link, icon: 'plus'})),
    texts: textColumns.flatMap((name) => {
      // A handover from the Damrongtham centre composes the place from the district and the subdistrict.
      const text = docket[name] && name === 'whenWhere' ? translateTerms(docket[name], lang) : docket[name]
      return optionalFact(t(`docket.field.${name}`), text)
    }),
    facts: [
      ...optionalFact(t('docket.field.receivedOn'), formatDay(docket.receivedOn, lang, 'long')),
      ...optionalFact(t('docket.field.channel'), t(`docket.channel.${docket.channel}`)),
      ...optionalFact(t('docket.field.sender'), docket.sender),
      ...optionalFact(t('docket.field.letter'), docket.letter),
      ...optionalFact(t('docket.field.category'), t(`docket.category.${docket.category}`)),
      ...optionalFact(t('docket.field.desk'), docket.desk && t(`docket.desk.${docket.desk}`)),
    ],
    accused: opened.accused.map((who) => {
      const state = deriveProceedingsState({...opened, who})
      const post = [who.post, who.agency].filter(Boolean).join(' ')
      return {
        id: who.id,
        name: who.name,
        post,
        state,
        badge: docketStateBadge(state, t),
        ways: people.of.get(who.id) ?? [],
      }
    }),
    accusedNames: opened.accused.map(({name}) => name).join(', '),
    accusing: people.add,
    correction: people.correct,
    rewording: people.reword,
    withdrawal: people.withdraw,
    reinstatement: people.reinstate,
    withdrawnFor: opened.steps.find(({kind}) => kind === 'entry-withdrawn')?.words ?? null,
    ...beside,
    latestSteps: beside.steps.slice(0, maxExpandedSteps),
    earlierSteps: beside.steps.slice(maxExpandedSteps),
    ...toHistoryViewModel(history),
  }
}
