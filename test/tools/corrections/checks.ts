// What must hold after every accepted form. Each check returns the faults that it found.
import {asUntypedDatabase, type Deps, findAllViolations, recordKinds} from '#core'
import {buildAccountActor, getCachedActorAndAbility} from '#services/accounts/account/account-actor.ts'
import {listBases} from '#services/proposed-texts/basis.store.ts'
import type {ProposedTexts} from '#services/proposed-texts/proposed-texts.ts'
import {compareWithSource, listProposedTexts} from '#services/proposed-texts/sent-texts.ts'

/** `path` is that of the form that was just accepted. */
export type Check = (path: string) => Promise<string[]>

/** A violation may only arise together with its task, as when a signed paper is recorded. */
export function checkInvariants({db, invariants, clock}: Deps): Check {
  const reported = new Set<string>()
  return async () => {
    const stored = await db.selectFrom('invariantViolation').selectAll().execute()
    for (const {invariant, recordId} of stored) reported.add(`${invariant} ${recordId}`)
    const found = await findAllViolations(db, invariants, clock.today())
    const fresh = found.filter(({invariant, id}) => !reported.has(`${invariant} ${id}`))
    for (const {invariant, id} of fresh) reported.add(`${invariant} ${id}`)
    return fresh.map(({invariant, message}) => `the invariant ${invariant} is violated: ${message.key}`)
  }
}

/** The newest records of each kind of text that are compared after each step. */
const maxComparedRecords = 12

/**
 * An unsigned copy that nobody edited equals its source, and no other record's form makes it an edited one. A sent text
 * changes only through its own record's forms, and its owner is told when its source changes.
 */
export function checkCopies(deps: Deps): Check {
  const {db} = deps
  const earlier = new Map<string, {isOpen: boolean; isEdited: boolean; value: unknown}>()
  async function check(texts: ProposedTexts, row: {id: string}, path: string): Promise<string[]> {
    // The letters of a petition that was handed over to HR are hidden, and their source is erased.
    if (Reflect.get(row, 'hidden') === 1) return []
    const isOpen = texts.isOpen(row as never)
    const isOwnForm = path.includes(row.id) || /^\/(decisions|signatures)\//.test(path)
    if (!isOpen && (await listBases(db, texts.name, [row.id])).length === 0) return []
    const faults: string[] = []
    for (const {part, value, proposal, isEdited} of await texts.read(deps, db, row as never)) {
      const key = `${texts.name} ${row.id} ${part}`
      const before = earlier.get(key)
      earlier.set(key, {isOpen, isEdited, value})
      if (isOpen && !isEdited && value !== proposal) faults.push(`${texts.name} does not follow its source`)
      if (!before || isOwnForm || before.isOpen !== isOpen) continue
      if (!isOpen && value !== before.value) faults.push(`${texts.name} changed after it was sent`)
      if (isOpen && isEdited && !before.isEdited) faults.push(`${texts.name} stopped following its source`)
    }
    if (!isOpen && texts.touchedBy)
      for (const {basis, hasChanged} of await compareWithSource(deps, db, texts, row))
        if (hasChanged && !basis.isOutdated) faults.push(`nobody is told that the source of ${texts.name} changed`)
    return faults
  }
  return async (path) => {
    const faults: string[] = []
    for (const texts of await listProposedTexts(deps.modules)) {
      const rows = await asUntypedDatabase(db)
        .selectFrom(texts.table as 'any')
        .selectAll()
        .orderBy('id', 'desc')
        .limit(maxComparedRecords)
        .execute()
      for (const row of rows) faults.push(...(await check(texts, row as {id: string}, path)))
    }
    return faults
  }
}

/** Everybody's permissions are those that the records give now, and nobody may read a docket that accuses him. */
export function checkAccess(deps: Deps, accountNames: readonly string[]): Check {
  const {db, clock} = deps
  return async () => {
    const faults: string[] = []
    const accounts = await db.selectFrom('account').selectAll().where('closedAt', 'is', null).execute()
    const accused = await db.selectFrom('accused').selectAll().where('removedReason', 'is', null).execute()
    for (const account of accounts) {
      const own = accused.filter(({officialId}) => officialId !== null && officialId === account.officialId)
      if (own.length === 0 && !accountNames.includes(account.accountName)) continue
      const {ability} = await getCachedActorAndAbility(deps, account, clock.today())
      const fresh = await deps.abilityOf(await buildAccountActor(db, account, clock.today()))
      if (JSON.stringify(ability.rules) !== JSON.stringify(fresh.rules))
        faults.push(`${account.accountName} keeps permissions that the records no longer give`)
      const readable = own.length > 0 && recordKinds(deps).get('Docket')?.readable(db, ability)
      if (!readable) continue
      const seen = await db
        .selectFrom('docket')
        .select('id')
        .where('id', 'in', readable as never)
        .execute()
      if (seen.some(({id}) => own.some(({docketId}) => docketId === id)))
        faults.push(`${account.accountName} may read the docket that accuses him`)
    }
    return faults
  }
}
