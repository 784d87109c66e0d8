// The URL paths, filters, tabs and office lookups shared by the pages that cover all appraisals of a round.

import {type Ability, canSome, type Translate} from '#core'
import {idPattern} from '#lib'
import type {unitDirectory} from '#modules/personnel'
import {withQuery} from '#web'
import {choiceFilter, idFilter, readFilters} from '#web/fields'
import {appraisalsPath} from '../round/round.ts'
import {type AppraisalStep, appraisalSteps} from './step.ts'

export const appraisalProgressPath = `${appraisalsPath}/progress`
export const pendingAppraisalsPath = `${appraisalsPath}/waiting`
/** The URL path at which HR records the paper signatures of many appraisals at once. */
export const bulkPaperSignaturesPath = `${pendingAppraisalsPath}/signed`
export const scoreDistributionPath = `${appraisalsPath}/calibration`
export const appraisalScoresPath = `${appraisalsPath}/scores`
export const honoursPath = `${appraisalsPath}/honours`

export const screeningSubject = 'AppraisalScreening'

/** The background jobs that export lists too long for an immediate download. */
export const exportPendingAppraisalsJob = 'performance.export-waiting'
export const exportScoresJob = 'performance.export-scores'

export const calibrationGroupings = ['unit', 'assessor'] as const
export type CalibrationGrouping = (typeof calibrationGroupings)[number]

/** The filters parsed from a URL's query string. Invalid values are ignored. */
export type CalibrationQuery = {
  round: string | null
  unit: string | null
  step: AppraisalStep
  grade: string | null
  by: CalibrationGrouping
  after: string | null
}

export function parseCalibrationQuery(query: Readonly<Record<string, string>>): CalibrationQuery {
  const id = (value: string | undefined) => (value !== undefined && idPattern.test(value) ? value : null)
  const {
    unit = null,
    step = 'agree',
    by = 'unit',
  } = readFilters(query, {unit: idFilter, step: choiceFilter(appraisalSteps), by: choiceFilter(calibrationGroupings)})
  return {round: id(query.round), unit, step, grade: query.grade?.slice(0, 60) || null, by, after: id(query.after)}
}

const links = [
  {key: 'progress', href: appraisalProgressPath, icon: 'clock', action: 'follow'},
  {key: 'spread', href: scoreDistributionPath, icon: 'chart', action: 'calibrate'},
  {key: 'scores', href: appraisalScoresPath, icon: 'people', action: 'calibrate'},
  {key: 'honours', href: honoursPath, icon: 'flag', action: null},
] as const

/** Builds the menu that links from a round to its progress, distribution, scores and top ratings pages. */
export const buildCalibrationMenu = (round: string, {ability, t}: {ability: Ability; t: Translate}) =>
  links
    .filter(({action}) => action === null || canSome(ability, action, 'Appraisal'))
    .map(({key, href, icon}) => ({label: t(`calibration.${key}.title`), href: withQuery(href, {round}), icon}))

/**
 * Which optional tabs to show. `scores` is true if the user may see the round's scores, and `honours` if the top
 * ratings are or can be published.
 */
type OptionalTabs = {scores: boolean; honours: boolean}

export function buildCalibrationTabs(
  current: string,
  round: string,
  ability: Ability,
  {scores, honours}: OptionalTabs,
  t: Translate,
) {
  const tabs = [
    {href: appraisalProgressPath, key: 'progress', open: canSome(ability, 'follow', 'Appraisal')},
    {href: scoreDistributionPath, key: 'spread', open: scores},
    {href: appraisalScoresPath, key: 'scores', open: scores},
    {href: honoursPath, key: 'honours', open: honours},
  ]
  return {
    tabsLabel: t('calibration.tabs'),
    tabs: tabs
      .filter(({open}) => open)
      .map(({href, key}) => ({
        label: t(`calibration.${key}.tab`),
        href: withQuery(href, {round}),
        current: href === current,
      })),
  }
}

export type CalibrationUnitDirectory = Awaited<ReturnType<typeof unitDirectory>>

/** The ids of an office and the groups within it. */
export const listOfficeUnitIds = (directory: CalibrationUnitDirectory, officeId: string): string[] =>
  [...directory.values()].flatMap(({id, officeId: of}) => (of === officeId || id === officeId ? [id] : []))

export const findOfficeLabel = (directory: CalibrationUnitDirectory, id: string | null): string | null =>
  id === null ? null : (directory.get(id)?.label ?? null)
