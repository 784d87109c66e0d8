// Finds the round a page is about, and what the reader may know of it.
import {type Caller, can, canSome, type Deps} from '#core'
import {forbidden, notFound} from '#lib'
import {type Ctx, idParam, type PageReader, pageHead, queryOf, readerOf} from '#web'
import {appraisalsPath, roundSubject} from '../round/round.ts'
import {type CalibrationQuery, parseQuery, screeningSubject} from './calibration.ts'
import {type FollowedRound, roundsFollowed} from './rounds-followed.store.ts'

export type RoundRead = {
  asked: CalibrationQuery
  /** Null if no round has forms yet. */
  round: FollowedRound | null
  rounds: readonly FollowedRound[]
  /**
   * Whether the reader may see the scores of the whole round, as the screening committee does. Others see those of
   * their offices.
   */
  screens: boolean
}

/** What the page shows: how far the round is, or its results. */
export type About = 'progress' | 'results'

/**
 * The round that was asked for. Otherwise the latest usual one that has ended or, if there is none, the latest. For
 * progress, a round no longer counts after its last day for acknowledging results. @throws Refusal not-found, also if
 * the reader may not see the round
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

/** The rounds of the province, and for the people of an agency also its own; all where there are none of these. */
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

/** The round with the id in the address. @throws Refusal not-found */
export async function followedRound(ctx: Ctx, deps: Deps): Promise<FollowedRound> {
  const id = idParam(ctx)
  const [round] = await roundsFollowed(deps.db, ctx.state.caller.ability, id)
  if (round?.id !== id) throw notFound()
  return round
}

/** The same for HR. @throws Refusal not-found, forbidden */
export async function editableFollowedRound(ctx: Ctx, deps: Deps): Promise<FollowedRound> {
  const round = await followedRound(ctx, deps)
  if (!can(ctx.state.caller.ability, 'edit', roundSubject, round)) throw forbidden()
  return round
}

/** @throws Refusal not-found: readers who may know no scores are not told that there are any */
export async function readingOfScores(ctx: Ctx, deps: Deps): Promise<Reading> {
  const reading = await readingOf(ctx, deps, 'results')
  if (!knowsScores(ctx.state.caller.ability, reading)) throw notFound()
  return reading
}

/** Shown instead of any of these pages until a round has forms. */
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
