// Selects the appraisal round that a page shows, and determines which of its data the user may see.
import {type Caller, can, canSome, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {type Ctx, getPageViewerContext, idParam, type PageViewerContext, pageHead, parseQueryParams} from '#web'
import {appraisalsPath, roundSubject} from '../round/round.ts'
import {type CalibrationQuery, parseCalibrationQuery, screeningSubject} from './calibration.ts'
import {type CalibrationRound, listCalibrationRounds} from './calibration-rounds.store.ts'

export type CalibrationRoundSelection = {
  asked: CalibrationQuery
  /** The selected round, or null if no round has appraisals yet. */
  round: CalibrationRound | null
  rounds: readonly CalibrationRound[]
  /**
   * True if the user may see every score in the round, as members of the screening committee may. Otherwise the user
   * sees at most the scores of their own offices.
   */
  screens: boolean
}

/** Whether a page shows a round's progress or its results. */
export type CalibrationPageKind = 'progress' | 'results'

/**
 * Selects the appraisal round to show. If the URL names none, it picks the latest ended round that concerns the user,
 * or else the latest round. On progress pages, an ended round stops being preferred once the deadline for acknowledging
 * its results has passed.
 * @throws Refusal not-found if the requested round does not exist or the user may not see it.
 */
export async function selectCalibrationRound(
  {db, clock}: Pick<Deps, 'db' | 'clock'>,
  {ability}: Pick<Caller, 'ability'>,
  query: Readonly<Record<string, string>>,
  about: CalibrationPageKind,
): Promise<CalibrationRoundSelection> {
  const params = parseCalibrationQuery(query)
  const rounds = await listCalibrationRounds(db, ability, params.round)
  const today = clock.today()
  const isDefaultRound = ({endsOn, acknowledgedBy}: CalibrationRound) =>
    endsOn < today && (about === 'results' || today <= acknowledgedBy)
  const usual = params.round === null ? await listDefaultRounds(db, ability, rounds) : []
  const round = usual.find(isDefaultRound) ?? usual[0] ?? rounds[0] ?? null
  if (round && !rounds.some(({id}) => id === round.id)) rounds.push(round)
  if ((query.round ?? '') !== '' && round?.id !== query.round) throw notFound()
  return {asked: params, round, rounds, screens: round !== null && canSeeWholeRound(ability, round)}
}

/**
 * Lists the rounds that can be the user's default: those of the province and, for agency staff, those of their agency.
 * Falls back to all recent rounds.
 */
async function listDefaultRounds(db: Deps['db'], ability: Caller['ability'], latest: CalibrationRound[]) {
  const follows = (unitId: string) => can(ability, 'follow', 'Appraisal', {unitId})
  const usual = latest.filter(
    ({unitId, provinceId}) => unitId === provinceId || (follows(unitId) && !follows(provinceId)),
  )
  if (usual.length > 0) return usual
  const earlier = await listCalibrationRounds(db, ability, null, {provincial: true})
  return earlier.length > 0 ? earlier : latest
}

const canSeeWholeRound = (
  ability: Caller['ability'],
  {committeeId, committeeUnitId, unitId}: CalibrationRound,
): boolean => committeeId !== null && can(ability, 'read', screeningSubject, {committeeId, committeeUnitId, unitId})

export const canSeeRoundScores = (
  ability: Caller['ability'],
  {screens: all}: Pick<CalibrationRoundSelection, 'screens'>,
): boolean => all || canSome(ability, 'calibrate', 'Appraisal')

export const canSeeAppraisalProgress = (ability: Caller['ability']): boolean => canSome(ability, 'follow', 'Appraisal')

export type CalibrationContext = CalibrationRoundSelection & {reader: PageViewerContext}

export async function loadCalibrationContext(
  ctx: Ctx,
  deps: Deps,
  about: CalibrationPageKind,
): Promise<CalibrationContext> {
  return {
    ...(await selectCalibrationRound(deps, ctx.state.caller, parseQueryParams(ctx), about)),
    reader: getPageViewerContext(ctx, deps),
  }
}

/**
 * Loads the round identified in the URL.
 * @throws Refusal not-found if the user may not see it.
 */
export async function requireCalibrationRound(ctx: Ctx, deps: Deps): Promise<CalibrationRound> {
  const id = idParam(ctx)
  const [round] = await listCalibrationRounds(deps.db, ctx.state.caller.ability, id)
  if (round?.id !== id) throw notFound()
  return round
}

/**
 * Loads the round identified in the URL, and checks that the user may edit it.
 * @throws Refusal not-found or forbidden.
 */
export async function requireEditableCalibrationRound(ctx: Ctx, deps: Deps): Promise<CalibrationRound> {
  const round = await requireCalibrationRound(ctx, deps)
  if (!can(ctx.state.caller.ability, 'edit', roundSubject, round)) throw forbidden()
  return round
}

/**
 * Loads the context of a page that shows scores.
 * @throws Refusal not-found if the user may see no scores, so that their existence is not revealed.
 */
export async function loadScorePageContext(ctx: Ctx, deps: Deps): Promise<CalibrationContext> {
  const reading = await loadCalibrationContext(ctx, deps, 'results')
  if (!canSeeRoundScores(ctx.state.caller.ability, reading)) throw notFound()
  return reading
}

export const buildNoRoundState = (t: PageViewerContext['t']) => ({
  why: t('calibration.noRound'),
  todo: t('calibration.noRoundTodo'),
  action: {label: t('appraisalRound.many'), href: appraisalsPath},
})

/** Builds the empty page that replaces a calibration page while no round has appraisals. */
export function buildEmptyCalibrationPage(page: 'progress' | 'waiting' | 'spread' | 'honours', {t}: PageViewerContext) {
  return {
    ...pageHead(t(`calibration.${page}.title`), {label: t('appraisalRound.many'), href: appraisalsPath}),
    items: [],
    next: null,
    total: 0,
    empty: buildNoRoundState(t),
  }
}
