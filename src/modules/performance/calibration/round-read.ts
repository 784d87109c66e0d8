// Selects the appraisal round that a page shows, and determines which of its data the user may see.
import {type Caller, can, canSome, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {type Ctx, idParam, type PageReader, pageHead, queryOf, readerOf} from '#web'
import {appraisalsPath, roundSubject} from '../round/round.ts'
import {type CalibrationQuery, parseQuery, screeningSubject} from './calibration.ts'
import {type FollowedRound, roundsFollowed} from './rounds-followed.store.ts'

export type RoundRead = {
  asked: CalibrationQuery
  /** The selected round, or null if no round has appraisals yet. */
  round: FollowedRound | null
  rounds: readonly FollowedRound[]
  /**
   * Whether the reader may see the scores of the whole round, as the screening committee does. Others see those of
   * their offices.
   */
  screens: boolean
}

/** Whether a page shows a round's progress or its results. */
export type About = 'progress' | 'results'

/**
 * Selects the round named in the query. The default is the user's latest relevant round that has ended, or else the
 * latest round. For progress pages, an ended round is preferred only until its acknowledgement deadline.
 * @throws Refusal not-found if the requested round does not exist or the user may not see it.
 */
export async function readRound(
  {db, clock}: Pick<Deps, 'db' | 'clock'>,
  {ability}: Pick<Caller, 'ability'>,
  query: Readonly<Record<string, string>>,
  about: About,
): Promise<RoundRead> {
  const params = parseQuery(query)
  const rounds = await roundsFollowed(db, ability, params.round)
  const today = clock.today()
  const isMeant = ({endsOn, acknowledgedBy}: FollowedRound) =>
    endsOn < today && (about === 'results' || today <= acknowledgedBy)
  const usual = params.round === null ? await usualRounds(db, ability, rounds) : []
  const round = usual.find(isMeant) ?? usual[0] ?? rounds[0] ?? null
  if (round && !rounds.some(({id}) => id === round.id)) rounds.push(round)
  if ((query.round ?? '') !== '' && round?.id !== query.round) throw notFound()
  return {asked: params, round, rounds, screens: round !== null && screens(ability, round)}
}

/**
 * Lists the rounds that can be the user's default: those of the province and, for agency staff, those of their agency.
 * Falls back to all recent rounds.
 */
async function usualRounds(db: Deps['db'], ability: Caller['ability'], latest: FollowedRound[]) {
  const follows = (unitId: string) => can(ability, 'follow', 'Appraisal', {unitId})
  const usual = latest.filter(
    ({unitId, provinceId}) => unitId === provinceId || (follows(unitId) && !follows(provinceId)),
  )
  if (usual.length > 0) return usual
  const earlier = await roundsFollowed(db, ability, null, {provincial: true})
  return earlier.length > 0 ? earlier : latest
}

const screens = (ability: Caller['ability'], {committeeId, committeeUnitId, unitId}: FollowedRound): boolean =>
  committeeId !== null && can(ability, 'read', screeningSubject, {committeeId, committeeUnitId, unitId})

export const knowsScores = (ability: Caller['ability'], {screens: all}: Pick<RoundRead, 'screens'>): boolean =>
  all || canSome(ability, 'calibrate', 'Appraisal')

export const followsForms = (ability: Caller['ability']): boolean => canSome(ability, 'follow', 'Appraisal')

export type Reading = RoundRead & {reader: PageReader}

export async function readingOf(ctx: Ctx, deps: Deps, about: About): Promise<Reading> {
  return {...(await readRound(deps, ctx.state.caller, queryOf(ctx), about)), reader: readerOf(ctx, deps)}
}

/**
 * Loads the round identified in the URL.
 * @throws Refusal not-found if the user may not see it.
 */
export async function followedRound(ctx: Ctx, deps: Deps): Promise<FollowedRound> {
  const id = idParam(ctx)
  const [round] = await roundsFollowed(deps.db, ctx.state.caller.ability, id)
  if (round?.id !== id) throw notFound()
  return round
}

/**
 * Loads the round identified in the URL, and checks that the user may edit it.
 * @throws Refusal not-found or forbidden.
 */
export async function editableFollowedRound(ctx: Ctx, deps: Deps): Promise<FollowedRound> {
  const round = await followedRound(ctx, deps)
  if (!can(ctx.state.caller.ability, 'edit', roundSubject, round)) throw forbidden()
  return round
}

/**
 * Loads the context of a page that shows scores.
 * @throws Refusal not-found if the user may see no scores, so that their existence is not revealed.
 */
export async function readingOfScores(ctx: Ctx, deps: Deps): Promise<Reading> {
  const reading = await readingOf(ctx, deps, 'results')
  if (!knowsScores(ctx.state.caller.ability, reading)) throw notFound()
  return reading
}

/** Builds the empty page that replaces a calibration page while no round has appraisals. */
export function noRoundPage(page: 'progress' | 'waiting' | 'spread' | 'scores' | 'honours', {t}: PageReader) {
  return {
    ...pageHead(t(`calibration.${page}.title`), {label: t('appraisalRound.many'), href: appraisalsPath}),
    items: [],
    next: null,
    total: 0,
    empty: {
      why: t('calibration.noRound'),
      todo: t('calibration.noRoundTodo'),
      action: {label: t('appraisalRound.many'), href: appraisalsPath},
    },
  }
}
