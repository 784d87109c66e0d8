import {can, canOn, type Deps} from '#core'
import {idPattern, notFound} from '#lib'
import {showDocument} from '#services/documents'
import {type Ctx, queryOf, type Routes} from '#web'
import {mayRead} from '../entry/entry.actions.ts'
import {entriesOf} from '../entry/entry.store.ts'
import {entriesOn} from '../entry/entry.ts'
import {entryKinds} from '../entry/entry-kind.ts'
import {maskedIdOf, noteFileViewed} from '../official/file/index.ts'
import {readMoment} from '../official/moment/moment.page.ts'
import {datedRowsOf, visibleOfficial} from '../official/official-file.store.ts'
import {numbersByRow, ordersKnown} from '../order/list/list.official.ts'
import {directoryFor} from '../unit/unit-directory.ts'
import {type RecordRead, recordDocument} from './official-record.page.ts'
import {keeperOfPost} from './official-record.store.ts'
import {mayPrintRecord} from './official-record.ts'

/** The print of what the database holds about an official, as of a day. */
export function recordRoutes(router: Routes, deps: Deps): void {
  router.get('/personnel/officials/:id/record', (ctx) => printRecord(ctx, deps))
}

async function printRecord(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  const {id = ''} = ctx.params
  const row = idPattern.test(id) ? await visibleOfficial(db, ability, id) : undefined
  if (!row || !mayPrintRecord(canOn(ability, 'read', 'Official', row))) throw notFound()
  await noteFileViewed(deps, ctx.state.caller, row)
  const today = deps.clock.today()
  const {moment} = readMoment(queryOf(ctx), today)
  const kinds = entryKinds.filter((kind) => !kind.narrow && mayRead(ability, kind, row)).map(({name}) => name)
  const entries = await entriesOf(db, id, kinds)
  const read: RecordRead = {
    file: {
      row,
      entries,
      rows: await datedRowsOf(db, id),
      directory: await directoryFor(db, ability),
      maskedId: can(ability, 'read', 'Official', row, 'nationalId') ? maskedIdOf(deps, row) : null,
    },
    moment,
    today,
    orders: numbersByRow(await ordersKnown(db, ability, row)),
    keeper: keeperOf(entries, moment ?? {asOf: today, knownOn: null}) ?? (await keeperOfPost(db, row.positionId)),
  }
  await showDocument(ctx, deps, 'personnel/official/record', recordDocument(read))
}

/** Who keeps his register: what his own file says, or else what his post says. */
function keeperOf(entries: RecordRead['file']['entries'], at: Parameters<typeof entriesOn>[2]): string | null {
  const kind = entryKinds.find(({name}) => name === 'belonging')
  if (!kind) return null
  const own = entries.filter((entry) => entry.kind === 'belonging')
  const holds = entriesOn(own, kind, at).find(({state}) => state === 'holds')
  return (holds?.entry.details.registerKeeper as string | null | undefined) ?? null
}
