import type {ExecutionContext} from 'ava'
import {type Actor, type Caller, type Deps, transact, translator} from '#core'
import {runJobs} from '#services/jobs'
import type {Client} from '../../app.ts'
import {recordedOrderInput} from './hr-desk.ts'

type Person = {caller: Caller}

/**
 * Records another authority's order with one entry, and puts it into force.
 * @returns The order's path.
 */
export async function recordOrderAndPutInForce(
  t: ExecutionContext,
  deps: Deps,
  hr: Client,
  head: Record<string, string>,
  line?: Record<string, string>,
) {
  const at =
    (await hr.post('/personnel/orders/recorded', {...recordedOrderInput, ...head})).location?.split('?')[0] ?? ''
  if (line) t.is((await hr.post(`${at}/lines`, line)).status, 303)
  t.is((await hr.post(`${at}/enforcement`, {version: '1'})).status, 303)
  await runJobs(deps)
  return at
}

export const setRetirementDate = (deps: Deps, {caller}: Person, retiresOn: string) =>
  deps.db
    .updateTable('official')
    .set({retiresOn})
    .where('id', '=', caller.actor.officialId ?? '')
    .execute()

const holderOf = ({officialId, accountId, name}: Actor) => ({officialId: officialId ?? '', accountId, name})

/**
 * Returns functions that list a person's responsibilities in one module, and that reassign those responsibilities to a
 * successor as of `day`.
 */
export async function loadModuleResponsibilities(deps: Deps, module: string, who: Person, day = deps.clock.today()) {
  const kinds = await deps.modules.find(({name}) => name === module)!.responsibilities!()
  const from = holderOf(who.caller.actor)
  const t = translator('th')
  async function rows() {
    const all = []
    for (const [kind, {of, label}] of Object.entries(kinds))
      for (const row of await of(deps.db, from, day, t, deps)) all.push({...row, kind, heading: t(label)})
    return all
  }
  async function passAll(by: Person, successor: Person | null) {
    const to = successor && holderOf(successor.caller.actor)
    const all = await rows()
    await transact(deps, by.caller, async (tx) => {
      for (const {kind, id} of all) await kinds[kind]?.pass?.(tx, {id, from, to, day, reason: 'ย้าย'}, deps)
    })
  }
  return {rows, passAll}
}
