// The print page of a round's salary letters, and the page that lists the parts of a large run.

import {type Deps, recordReadAccess, type Translate} from '#core'
import {pluckIds} from '#lib'
import {showWithSignedCopies} from '#services/documents'
import {scheduleJob} from '#services/jobs'
import {fullName} from '#thai'
import {
  type Ctx,
  createRecordByIdLoader,
  formGroup,
  parseQueryParams,
  type Routes,
  translatorFor,
  withQuery,
} from '#web'
import {choiceFilter, flagFilter, readFilters} from '#web/fields'
import {assertRoundHasIssuedOrder} from '../order/notification.actions.ts'
import {listRoundPools, salaryRoundEntity} from '../round/round.store.ts'
import {exportLettersJobName, roundCrumbs, roundPath} from '../round/round.ts'
import {editableSalaryLetters} from './letter.paper.ts'
import {buildLetterPart, type LetterRunPayload, lettersPerPart, listLetterParts} from './letter-run.ts'
import {loadLetterLines} from './line.store.ts'

const printPath = (id: string) => `${roundPath(id)}/letters/print`
const partsPath = (id: string) => `${roundPath(id)}/letters/parts`

/** Loads the round and the parts of the run that the address selects: one pool or all, and all letters or the unsent. */
async function loadRun(ctx: Ctx, deps: Deps) {
  const round = await createRecordByIdLoader(deps, salaryRoundEntity, 'edit')(ctx)
  assertRoundHasIssuedOrder(round)
  const pools = await listRoundPools(deps.db, round.id)
  const {pool, unsent} = readFilters(parseQueryParams(ctx), {pool: choiceFilter(pluckIds(pools)), unsent: flagFilter})
  const selection = {poolId: pool ?? null, isUnsent: unsent ?? false}
  const query = {pool, unsent: unsent ? 'yes' : undefined}
  return {round, pools, selection, query, parts: await listLetterParts(deps.db, round.id, selection)}
}

type LetterRun = Awaited<ReturnType<typeof loadRun>>

export function letterRunRoutes(router: Routes, deps: Deps): void {
  router.get(printPath(':id'), (ctx) => printLetters(ctx, deps))
  formGroup<LetterRun>(router, deps, {messages: 'salaryRound', above: ({round}, t) => roundCrumbs(round, t)})('parts', {
    path: partsPath(':id'),
    load: (ctx: Ctx) => loadRun(ctx, deps),
    lead: ({parts}) => ({count: parts.flat().length, parts: parts.length, size: lettersPerPart}),
    page: ({round, query}) => ({action: withQuery(partsPath(round.id), query)}),
    view: 'salary/letter-parts',
    model: async (run, {page}, ctx) => ({...(await page()), parts: await describeParts(deps, run, translatorFor(ctx))}),
    run({db, actor}, {round, selection}) {
      const payload: LetterRunPayload = {roundId: round.id, ...selection}
      return scheduleJob(db, {kind: exportLettersJobName, payload, accountId: actor.accountId})
    },
    redirect: (id) => `/jobs/${id}`,
    flash: 'export.planned',
    created: true,
  })
}

async function printLetters(ctx: Ctx, deps: Deps): Promise<void> {
  const {round, query, parts} = await loadRun(ctx, deps)
  const {part} = parseQueryParams(ctx)
  const allParts = withQuery(partsPath(round.id), query)
  if (!part && parts.length > 1) {
    ctx.status = 303
    return ctx.redirect(allParts)
  }
  const t = translatorFor(ctx)
  const number = Number(part || 1)
  const sheet = await buildLetterPart(deps, round, parts, number - 1, t)
  await recordReadAccess(deps, ctx.state.caller, async (tx) =>
    salaryRoundEntity.tell(tx, round, 'printed', {after: {count: sheet.model.letters.length}}),
  )
  if (parts.length > 1) {
    const next = withQuery(printPath(round.id), {...query, part: String(number + 1)})
    sheet.model.back = allParts
    sheet.notes.unshift(
      {text: t('salaryRound.letterRun.thisPart', {part: number, parts: parts.length}), href: null},
      ...(number < parts.length ? [{text: t('salaryRound.letterRun.nextPart'), href: next}] : []),
    )
  }
  await showWithSignedCopies(ctx, deps, editableSalaryLetters, round.id, sheet)
}

/** Describes each part by its first and last letter, so that HR can find the part of a pool or person. */
async function describeParts({db}: Deps, {round, pools, query, parts}: LetterRun, t: Translate) {
  const lines = await loadLetterLines(
    db,
    parts.flatMap((ids) => [...ids.slice(0, 1), ...ids.slice(-1)]),
  )
  function describe(id: string | undefined): string {
    const line = lines.find((each) => each.id === id)
    return line ? `${pools.find((pool) => pool.id === line.poolId)?.name} · ${fullName(line)}` : ''
  }
  return parts.map((ids, at) => {
    const href = (as?: 'word') => withQuery(printPath(round.id), {...query, part: String(at + 1), as})
    return {
      name: t('salaryRound.letterRun.part', {part: at + 1}),
      count: ids.length,
      first: describe(ids[0]),
      last: describe(ids.at(-1)),
      printHref: href(),
      wordHref: href('word'),
    }
  })
}
