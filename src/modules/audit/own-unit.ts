// The audit unit somebody works for. A province has one.
import {type Ability, type Action, cached, can, canSome, type Reader, type Subject} from '#core'
import {forbidden, Refusal} from '#lib'
import {type AuditUnit, auditUnits} from './planning/auditor/auditor.store.ts'

const openUnits = cached(auditUnits)

/** The open audit units for which the reader may do this. */
export async function ownAuditUnits<S extends Subject>(
  db: Reader,
  ability: Ability,
  action: Action<S>,
  subject: S,
): Promise<AuditUnit[]> {
  return (canSome(ability, action, subject) ? await openUnits(db) : []).filter((each) =>
    can(ability, action, subject, each),
  )
}

/** The first of them. @throws Refusal forbidden if there is none */
export async function ownAuditUnit<S extends Subject>(
  db: Reader,
  ability: Ability,
  action: Action<S>,
  subject: S,
): Promise<AuditUnit> {
  const [unit] = await ownAuditUnits(db, ability, action, subject)
  if (unit) return unit
  if (!canSome(ability, action, subject)) throw forbidden('audit.problem.noUnit')
  const detail = canSome(ability, 'read', 'Unit') ? {remedy: {label: 'auditPaper.units', href: '/personnel/units'}} : {}
  const key = (await auditUnits(db)).length > 0 ? 'audit.problem.roleElsewhere' : 'auditPaper.problem.noAuditUnit'
  throw new Refusal('forbidden', {key}, [], detail)
}
