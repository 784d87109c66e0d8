import {can, canSome} from '#core'
import {sumCounts} from '#lib'
import type {RecordTimeline} from '#services/history'
import {bangkokDay, daysBetween, formatDay} from '#thai'
import {callout, confirmButton, fact, type PageViewerContext, type Panel, pageHead} from '#web'
import {appraisalStatusBadge} from '../appraisal/appraisal.page.ts'
import type {AppraisalRow} from '../appraisal/appraisal.store.ts'
import {appraisalFormPath, appraisalsToAssessPath, appraisalsToReviewPath} from '../appraisal/appraisal.ts'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {unitAssessorSubject, unitAssessorsPath} from '../assessor/unit-assessor.ts'
import {buildCalibrationMenu} from '../calibration/calibration.ts'
import {roundScreeningPath} from '../calibration/screening/index.ts'
import {formatWeight} from '../decimal.ts'
import {paperScoresPath} from '../paper-scores/paper-scores.ts'
import type {AppraisalRoundRow} from './round.store.ts'
import {
  appraisalsPath,
  badgeToneByRoundState,
  formatAppraisalRoundCode,
  formatAppraisalRoundName,
  getRoundScheme,
  parseRatingBands,
  parseRoundCompetencies,
  releaseDatePath,
  roundPath,
  roundSubject,
  roundsPath,
} from './round.ts'

/** The URL path of salary rounds, duplicated here because importing it from the salary module would create a cycle. */
const salaryRoundsPath = '/personnel/salary-rounds'

type RoundStatus = Pick<AppraisalRoundTable, 'state' | 'toldOn'>

const isPartlyReleased = ({state, toldOn}: RoundStatus): boolean => state === 'open' && toldOn !== null

export const roundBadge = (round: RoundStatus, {t}: Pick<PageViewerContext, 't'>) => ({
  tone: badgeToneByRoundState[round.state],
  label: t(isPartlyReleased(round) ? 'appraisalRound.partlyTold' : `appraisalRound.state.${round.state}`),
})

/** Builds a round's status badge. While only some results are released, it shows HR how many. */
function countedBadge(
  round: AppraisalRoundRow,
  counts: ReadonlyMap<string, number> | undefined,
  reader: PageViewerContext,
) {
  const badge = roundBadge(round, reader)
  if (!counts || !isPartlyReleased(round)) return badge
  const released = sumCounts(['told', 'acknowledged', 'imported'].map((status) => counts.get(status) ?? 0))
  const total = sumCounts([...counts.values()])
  return {...badge, label: reader.t('appraisalRound.toldSoFar', {told: released, total})}
}

type RoundPageData = {
  round: AppraisalRoundRow
  /**
   * Only for HR: how many forms are in each state, which have no assessor, and whether the screening committee has
   * given an opinion.
   */
  forms: {
    counts: ReadonlyMap<string, number>
    without: {id: string; name: string; unit: string}[]
    screened: boolean
  } | null
  papers: {href: string | null; title: string; state: {tone: string; label: string}}[]
  panels: Panel[]
  history: RecordTimeline | null
  isSourceChecked: boolean
}

/** Builds the model of a round's page, `/appraisal/rounds/:id`. */
export function roundPage(read: RoundPageData, reader: PageViewerContext) {
  const {round, forms, papers, panels, history} = read
  const {ability, lang, t} = reader
  const path = roundPath(round.id)
  const {state} = round
  const canEdit = can(ability, 'edit', roundSubject, round)
  const name = formatAppraisalRoundName(round, reader)
  const link = (form: string, action: string, ...states: string[]) =>
    canEdit && states.includes(state) ? {label: t(`appraisalRound.${form}.title`), href: `${path}/${action}`} : null
  const bands = parseRatingBands(round)
  const {forAll, byType} = parseRoundCompetencies(round)
  return {
    ...pageHead(name, {label: t('appraisalRound.many'), href: appraisalsPath}),
    status: countedBadge(round, forms?.counts, reader),
    lead: t('appraisalRound.lead', {unit: round.unitName, from: round.startsOn, to: round.endsOn}),
    late: buildLatenessCallout(round, reader),
    settle: link('settle', 'edit', 'draft'),
    propose: link('propose', 'proposal', 'draft'),
    fromPaper: link('fromPaper', 'from-paper', 'draft'),
    publish: link('publish', 'announcement', 'approved'),
    make: canEdit ? buildCreateAppraisalsButton(round, path, reader) : null,
    makeIsNext: state === 'announced',
    tell: canEdit && forms ? buildReleaseButton(round, forms, path, reader) : null,
    print: `${path}/print`,
    remove: canEdit && state === 'draft' ? removeButton(round, path, reader) : null,
    follow: [
      ...(state === 'open' || state === 'told' ? buildCalibrationMenu(round.id, reader) : []),
      ...(canEdit && round.announcedOn !== null && round.endsOn <= reader.today
        ? [
            {label: t('paperScores.form.upload.title'), href: paperScoresPath(round.id), icon: 'upload'},
            {label: t('appraisalRound.screening.title'), href: roundScreeningPath(round.id), icon: 'pencil'},
          ]
        : []),
      ...(canEdit && round.toldOn !== null
        ? [{label: t('appraisalRound.releaseDate.title'), href: releaseDatePath(round.id), icon: 'pencil'}]
        : []),
      ...(round.toldOn !== null && canSome(ability, 'edit', 'SalaryRound')
        ? [{label: t('salaryRound.many'), href: salaryRoundsPath, icon: 'sheet'}]
        : []),
    ],
    method: round.method,
    bands: bands.map(({grade, from}, at) => ({
      grade,
      from: formatWeight(from),
      below: at === 0 ? null : formatWeight(bands[at - 1]?.from ?? 0),
    })),
    competencies: [
      {type: t('appraisalRound.everybody'), names: forAll},
      ...Object.entries(byType).map(([type, names]) => ({type, names})),
    ].filter(({names}) => names.length > 0),
    citation: buildCitation(read, reader),
    tiles: forms
      ? [...forms.counts].map(([of, count]) => ({
          label: t(of === 'imported' ? 'paperScores.badge' : `appraisal.state.${of}`),
          value: String(count),
          note: null,
          href: null,
          tone: 'neutral',
        }))
      : [],
    without: (forms?.without ?? []).map(({id, ...person}) => ({...person, href: appraisalFormPath(id)})),
    facts: [
      ...buildRoundFacts(round, reader, (day) => formatDay(day, lang, 'long')),
      ...(canEdit && round.screenedOn
        ? [
            fact(t('appraisalRound.field.screenedOn'), formatDay(round.screenedOn, lang, 'long'), {
              note: round.screening ?? null,
            }),
          ]
        : []),
    ],
    papers,
    panels,
    history: history?.events ?? null,
    allHistory: history?.all ?? null,
  }
}

/**
 * Builds a warning if the announcement is late, because officials must know the rules before the round begins. A draft
 * entered after the start gets only a hint, as it may have been announced on paper.
 */
function buildLatenessCallout(
  {announcedOn, startsOn, state, recordedAt}: AppraisalRoundRow,
  {today, t}: PageViewerContext,
) {
  const days = daysBetween(startsOn, announcedOn ?? today)
  if (days <= 0) return null
  if (state === 'draft' && bangkokDay(recordedAt) > startsOn)
    return callout('info', t('appraisalRound.notRecorded'), t('appraisalRound.notRecordedTodo'))
  return callout('attention', t(announcedOn ? 'appraisalRound.announcedLate' : 'appraisalRound.notAnnounced', {days}))
}

function buildCreateAppraisalsButton({state, version}: AppraisalRoundRow, path: string, {t}: PageViewerContext) {
  if (state !== 'announced' && state !== 'open') return null
  const keyPrefix = `appraisalRound.forms.${state}`
  return confirmButton(
    {
      action: `${path}/forms`,
      label: t(`${keyPrefix}.title`),
      what: t(`${keyPrefix}.what`),
      follows: [t('appraisalRound.forms.follows')],
      version,
    },
    t,
  )
}

const removeButton = ({version}: AppraisalRoundRow, path: string, {t}: PageViewerContext) =>
  confirmButton(
    {
      action: `${path}/removal`,
      label: t('appraisalRound.remove.title'),
      what: t('appraisalRound.remove.what'),
      follows: [t('appraisalRound.remove.follows')],
      version,
    },
    t,
  )

const notReady = ['under-way', 'scored', 'forwarded']

/**
 * Builds the button that releases results. Its confirmation warns of unfinished appraisals and of a missing opinion
 * from the screening committee.
 */
function buildReleaseButton(
  {state, version}: AppraisalRoundRow,
  {counts, screened}: NonNullable<RoundPageData['forms']>,
  path: string,
  {t}: PageViewerContext,
) {
  const reviewed = counts.get('reviewed') ?? 0
  if ((state !== 'open' && state !== 'told') || reviewed === 0) return null
  const waiting = sumCounts(notReady.map((each) => counts.get(each) ?? 0))
  return confirmButton(
    {
      action: `${path}/results`,
      label: t('appraisalRound.tell.title'),
      what: t('appraisalRound.tell.what', {count: reviewed}),
      follows: [
        ...(screened ? [] : [t('appraisalRound.tell.notScreened')]),
        ...(waiting > 0 ? [t('appraisalRound.tell.notReady', {count: waiting})] : []),
        t('appraisalRound.tell.follows'),
      ],
      version,
    },
    t,
  )
}

function buildCitation({round, isSourceChecked}: RoundPageData, {t}: PageViewerContext) {
  const {instrument, certainty} = getRoundScheme(round).citation
  if (instrument === null) return {text: t('appraisalRound.office'), certainty: null}
  return {text: instrument, certainty: t(`rules.certainty.${isSourceChecked ? 'confirmed-office' : certainty}`)}
}

function buildRoundFacts(round: AppraisalRoundRow, {t}: PageViewerContext, long: (day: string) => string) {
  return [
    fact(t('appraisalRound.field.resultsWeight'), formatWeight(round.resultsWeight)),
    fact(t('appraisalRound.field.behaviourWeight'), formatWeight(round.behaviourWeight)),
    ...(round.probationResultsWeight === round.resultsWeight
      ? []
      : [
          fact(
            t('appraisalRound.field.probation'),
            `${formatWeight(round.probationResultsWeight)} : ${formatWeight(round.probationBehaviourWeight)}`,
          ),
        ]),
    fact(
      t('appraisalRound.field.lateLimit'),
      round.lateLimit === null ? null : t('appraisalRound.times', {count: round.lateLimit}),
    ),
    fact(t('appraisalRound.field.announcedOn'), round.announcedOn && long(round.announcedOn), {
      note: round.announcementNumber,
    }),
    ...(['agreedBy', 'scoredBy', 'reviewedBy', 'acknowledgedBy'] as const).map((name) =>
      fact(t(`appraisalRound.field.${name}`), long(round[name])),
    ),
    fact(t('appraisalRound.field.code'), formatAppraisalRoundCode(round)),
  ]
}

type RoundsPageData = {
  year: number
  years: readonly number[]
  rounds: readonly AppraisalRoundRow[]
  /** The user's own appraisals, or null if the account is not linked to an official. */
  own: readonly AppraisalRow[] | null
}

/** Builds the page `/appraisal`, with the user's own appraisals and the rounds of a fiscal year. */
export function roundsPage({year, years, rounds, own}: RoundsPageData, reader: PageViewerContext) {
  const {ability, t} = reader
  const canEdit = canSome(ability, 'edit', roundSubject)
  const menu = [
    {
      shown: canSome(ability, 'assess', 'AppraisalShare'),
      label: 'appraisal.toAssess',
      href: appraisalsToAssessPath,
      icon: 'clipboard',
    },
    {
      shown: canSome(ability, 'review', 'Appraisal'),
      label: 'appraisal.toReview',
      href: appraisalsToReviewPath,
      icon: 'eye',
    },
    {
      shown: canSome(ability, 'edit', unitAssessorSubject),
      label: 'unitAssessor.many',
      href: unitAssessorsPath,
      icon: 'people',
    },
  ]
  return {
    ...pageHead(t('appraisalRound.many')),
    lead: t(own === null ? 'appraisalRound.listLead' : 'appraisalRound.ownLead'),
    add: canEdit ? `${roundsPath}/new` : null,
    menu: menu.filter(({shown}) => shown).map(({label, href, icon}) => ({label: t(label), href, icon})),
    own: (own ?? []).map((form) => ({
      id: form.id,
      href: appraisalFormPath(form.id),
      round: formatAppraisalRoundName({...form, number: form.roundNumber}, reader),
      startsOn: form.startsOn,
      endsOn: form.endsOn,
      badge: appraisalStatusBadge(form, reader),
    })),
    tabsLabel: t('appraisalRound.field.fiscalYear'),
    tabs: years.map((each) => ({
      label: t('appraisalRound.year', {year: each}),
      href: `${appraisalsPath}?year=${each}`,
      current: each === year,
    })),
    items: rounds.map((round) => ({
      id: round.id,
      href: roundPath(round.id),
      name: formatAppraisalRoundName(round, reader),
      unit: round.unitName,
      startsOn: round.startsOn,
      endsOn: round.endsOn,
      badge: roundBadge(round, reader),
    })),
    next: null,
    total: rounds.length,
    empty: {
      why: t('appraisalRound.none', {year}),
      todo: canEdit ? t('appraisalRound.noneTodo') : null,
      action: canEdit ? {label: t('appraisalRound.make.title'), href: `${roundsPath}/new`} : null,
    },
  }
}
