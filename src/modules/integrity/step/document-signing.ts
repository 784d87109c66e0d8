// Who may sign a docket's documents.
import type {Deps, Reader} from '#core'
import {findExpectedSigner} from '#services/approvals'
import {loadDocumentSigning} from '#services/documents'
import {isSamePerson, type SignerQuery} from '#services/signatures'
import type {Day} from '#thai'
import {isBarredFromDocket} from '../docket/concern.ts'
import {disciplineDocumentType, docketLettersMatter} from '../docket/docket.ts'
import type {Dossier} from '../docket/dossier.ts'
import {findGovernorSubstitute} from '../power/commander.ts'

/**
 * Describes the possible signers, without anybody whom the case concerns. If it concerns the governor, the next position in
 * rank signs in its own name, as on an approval request.
 */
const buildSignerQuery = async (deps: Deps, db: Reader, dossier: Dossier): Promise<Omit<SignerQuery, 'matter'>> => ({
  offices: [(await findGovernorSubstitute({db, deps, bars: dossier.bars})) ?? 'governor'],
  unitId: dossier.docket.unitId,
  isBarred: (signer) => isBarredFromDocket(dossier, signer) || dossier.accused.some((who) => isSamePerson(signer, who)),
})

/** Loads the signers of a document that needs no approval request. */
export const loadStepDocumentSigning = async (deps: Deps, db: Reader, dossier: Dossier, day: Day) =>
  loadDocumentSigning(deps, db, {
    ...(await buildSignerQuery(deps, db, dossier)),
    matter: [docketLettersMatter, disciplineDocumentType],
    day,
  })

/** Finds whom the document of a step names while the step awaits approval or correction. */
export const findExpectedStepSigner = async (deps: Deps, db: Reader, dossier: Dossier, stepId: string) =>
  findExpectedSigner(deps, db, {
    ...(await buildSignerQuery(deps, db, dossier)),
    matter: disciplineDocumentType,
    subjectId: stepId,
  })
