// Finds the audit unit that a user works for. A province has one audit unit.
import {type Ability, type Action, cached, can, canSome, type Reader, type Subject} from '#core'
import {forbidden, Refusal} from '#lib'
import {type AuditUnit, listOpenAuditUnits} from './planning/auditor/auditor.store.ts'

const openUnits = cached(listOpenAuditUnits)

/** Lists the open audit units in which the user may perform `action` on `subject`. */
export async function listOwnAuditUnits<S extends Subject>(
  db: Reader,
  ability: Ability,
  action: Action<S>,
  subject: S,
): Promise<AuditUnit[]> {
  return (canSome(ability, action, subject) ? await openUnits(db) : []).filter((each) =>
    can(ability, action, subject, each),
  )
}

/**
 * Returns the first open audit unit in which the user may perform `action` on `subject`.
 * @throws Refusal forbidden if there is no such unit
 */
export async function requireOwnAuditUnit<S extends Subject>(
  db: Reader,
  ability: Ability,
  action: Action<S>,
  subject: S,
): Promise<AuditUnit> {
  const [unit] = await listOwnAuditUnits(db, ability, action, subject)
  if (unit) return unit
  if (!canSome(ability, action, subject)) throw forbidden('audit.problem.noUnit')
  const detail = canSome(ability, 'read', 'Unit') ? {remedy: {label: 'auditPaper.units', href: '/personnel/units'}} : {}
  const key =
    (await listOpenAuditUnits(db)).length > 0 ? 'audit.problem.roleElsewhere' : 'auditPaper.problem.noAuditUnit'
  throw new Refusal('forbidden', {key}, [], detail)
}
