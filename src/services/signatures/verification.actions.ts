// The checks applied to every signature recorded from paper, whether it comes from a form, an import or a correction.

import {type Deps, type NewEvent, recordKinds, type Tx} from '#core'
import {invalid} from '#lib'
import {listOversightOfficerAccounts} from '#services/accounts'
import type {Day} from '#thai'
import {getFormEntryDate, getScanVerifierName, requireScanComparison} from './comparison/comparison.actions.ts'
import {buildSignatureEvent, loadPaperEntryLabel, loadSignatureHandler} from './signature.ts'
import {
  type AuthorisedSigner,
  hasInterestInDocument,
  identifySigner,
  type SignerCheckContext,
  type SigningPolicy,
} from './signer/policy.ts'
import {describeUnlistedSigner, loadOfficeNames, type StatedSigner} from './signer/signature-block.ts'
import type {PaperDocumentDetails, SignatureTable, SignatureTarget} from './tables.ts'

export const buildSignerCheckContext = ({db, actor}: Tx, deps: Deps): SignerCheckContext => ({...deps, db, actor})

export type SignerOptions = {
  /**
   * Overrides the rules on who may sign, which normally come from the action's handler. Use this when the rules depend
   * on more than the record.
   */
  power?: SigningPolicy | undefined
  /** The form's field for the signer, if it is not `signer`. */
  field?: string
  /**
   * A signer who was already selected and validated. This avoids a lookup by name, which two authorised signers may
   * share.
   */
  holder?: AuthorisedSigner | undefined
  /** Scans that are stored already, for a second person to compare. */
  fileIds?: string[]
  /**
   * Extra details for the second person who checks the entry against its scan. They are shown after the signing
   * policy's own `facts`.
   */
  facts?: SigningPolicy['facts']
  /**
   * The message key of the title shown to the second person who checks the entry against its scan. Defaults to the
   * label of the recorded action.
   */
  label?: string
}

const emptySigningPolicy: SigningPolicy = {holders: async () => []}

const raisedAlerts = new WeakMap<Tx['db'], Set<string>>()

/**
 * Records an alert unless the transaction has already raised an identical alert. One document may concern many records,
 * such as a letter that answers several findings.
 */
function recordAlertOnce(tx: Tx, event: NewEvent): void {
  const raised = raisedAlerts.get(tx.db) ?? new Set<string>()
  const sentence = JSON.stringify({...event.alert, concerns: null})
  if (!raised.has(sentence)) tx.record(event)
  raisedAlerts.set(tx.db, raised.add(sentence))
}

export const toSignerColumns = (signer: Partial<Omit<AuthorisedSigner, 'name'>> & {name: string | null}) => ({
  signer: signer.name || null,
  signerId: signer.id ?? null,
  signerOffice: signer.office ?? null,
  capacity: signer.capacity ?? null,
  mandateId: signer.mandate?.id ?? null,
  lines: signer.lines ? JSON.stringify(signer.lines) : null,
})

/** Picks the columns that are printed under a signature. */
export const pickBlock = ({capacity, mandateId, lines}: SignatureTable) => ({capacity, mandateId, lines})

/** A typed name is stored as it was typed, because the signature's record stores the same text. */
async function buildSignerColumns(
  context: SignerCheckContext,
  {signsFor}: SigningPolicy,
  stated: StatedSigner & {doneOn: Day},
  holder: AuthorisedSigner | undefined,
) {
  if (holder) return toSignerColumns(holder.choice ? holder : {...holder, name: stated.signer})
  const names = signsFor && (await loadOfficeNames(context, context.db, signsFor.unitId, stated.doneOn))
  return toSignerColumns({name: stated.signer, ...(names && describeUnlistedSigner(stated, signsFor.office, names))})
}

/**
 * Validates the signer of a paper document that a user is recording. If the user has a personal interest in the
 * document, the form takes effect only after a second person checks it. Otherwise it takes effect at once, with an
 * alert if the signer cannot be verified or the signing policy asks for one.
 * @returns the entry's signer and verification columns
 * @throws Refusal invalid at the signer's field
 */
export async function verifySignature(
  tx: Tx,
  deps: Deps,
  entry: SignatureTarget & PaperDocumentDetails & StatedSigner,
  options: SignerOptions = {},
) {
  const {act, subject, subjectId, unitId, doneOn, paperNumber} = entry
  const typing = buildSignerCheckContext(tx, deps)
  const power =
    options.power ??
    (await (await loadSignatureHandler(deps.modules, act)).power?.(typing, entry)) ??
    emptySigningPolicy
  const {
    holder = options.holder,
    problem,
    isOutsider,
  } = entry.signer !== null && !options.holder ? await identifySigner(typing, power, entry.signer, doneOn) : {}
  if (problem) throw invalid([{field: options.field ?? 'signer', message: problem}])
  const unverified = entry.signer !== null && !holder
  const label = await loadPaperEntryLabel(typing, entry)
  const columns = {...(await buildSignerColumns(typing, power, entry, holder)), unverified: Number(unverified)}
  const {signer} = columns
  if (!hasInterestInDocument(tx.actor, power)) {
    const alert = {key: 'paperRecord.alert.unverified', values: {name: signer ?? '', act: {key: label}, day: doneOn}}
    if (unverified && !isOutsider && !power.isFromAgency) {
      const concerns =
        (await listOversightOfficerAccounts(tx.db, tx.today)).find((each) => hasInterestInDocument(each, power))
          ?.accountId ?? null
      recordAlertOnce(tx, {
        ...buildSignatureEvent('unverified', entry),
        after: {paperSigner: signer},
        alert: {...alert, concerns},
      })
    }
    if (!power.alert) return {...columns, comparedByName: null}
    // This type of entry no longer needs a second person to verify its scan. An earlier release may have left one
    // waiting for verification, so the verifier's name is stored if there is one.
    const comparedByName = getScanVerifierName(tx)
    const record = {...entry, ...power.about}
    if (!comparedByName) recordAlertOnce(tx, {...buildSignatureEvent('uncompared', record), alert: power.alert})
    return {...columns, recordedOn: getFormEntryDate(tx), comparedByName}
  }
  const kind = recordKinds(deps).get(subject)
  const {about = {subject, subjectId, href: kind?.href?.(subjectId) ?? '/'}, concerned = [], document} = power
  const isSecret = (await kind?.isSecret?.(typing, subjectId)) === true
  const facts = [...(power.facts ?? []), ...(options.facts ?? [])]
  const claim = {signer, unverified, doneOn, paperNumber, facts, document, fileIds: options.fileIds ?? []}
  return {
    ...columns,
    recordedOn: getFormEntryDate(tx),
    comparedByName: requireScanComparison(tx, {
      act,
      label: options.label ?? label,
      unitId,
      ...about,
      isSecret,
      concerned,
      claim,
    }),
  }
}
