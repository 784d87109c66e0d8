// Who signs the audit unit's letters and memoranda.
import type {Deps, Reader} from '#core'
import {type DocumentSigner, type DocumentSigning, loadDocumentSigning, toSignatureModel} from '#services/documents'
import {formatOfficePosition, formatSignerNameLine, loadOfficeNames} from '#services/signatures'
import type {Day} from '#thai'
import {findChiefAuditorName} from './chief-auditor.store.ts'

export const auditLettersMatter = 'audit-letters'

/** Loads who may sign a letter to the audited agency for the governor. A deputy who oversees that agency may sign too. */
export const loadAuditLetterSigning = (
  deps: Deps,
  db: Reader,
  {unitId, agencyId}: {unitId: string; agencyId: string},
  day?: Day | null,
) => loadDocumentSigning(deps, db, {unitId, matter: auditLettersMatter, day, concernedUnits: [agencyId]})

/**
 * Loads who may sign as the head of the audit unit: anybody with a mandate for that position, and then the chief audit
 * executive. The chief has the role `chief-auditor` instead of `unit-head`, so the shared list does not have the chief.
 */
export async function loadChiefAuditorSigning(
  deps: Deps,
  db: Reader,
  unitId: string,
  day = deps.clock.today(),
): Promise<DocumentSigning> {
  const office = 'unit-head'
  const mandated = await loadDocumentSigning(deps, db, {
    offices: [office],
    unitId,
    matter: auditLettersMatter,
    day,
    isBarred: ({mandate}) => !mandate?.agencyIds.includes(unitId),
  })
  async function addChief(others: DocumentSigner[], on: Day): Promise<DocumentSigning['signers']> {
    const name = await findChiefAuditorName(db, unitId, on)
    const position = formatOfficePosition(office, await loadOfficeNames(deps, db, unitId, on))
    const chief: DocumentSigner = {
      id: office,
      office,
      capacity: 'holder',
      name,
      lines: [formatSignerNameLine(name), position],
    }
    const [first, ...rest] = others.filter(({id}) => id !== office)
    return first ? [first, ...rest, chief] : [chief]
  }
  const signers = await addChief(mandated.signers, day)
  return {
    unitId,
    signers,
    model: toSignatureModel(signers[0]),
    listSignersOn: async (on) => addChief(await mandated.listSignersOn(on), on),
    listRecentSigners: async () => addChief(await mandated.listRecentSigners(), day),
  }
}
