// Seeds the requests that officials make to HR in the example: one issued certificate, one pending certificate and one
// pending correction of a personnel file.

import {type Deps, transact, translator} from '#core'
import {answerCertificateRequest, requestCertificate} from '#modules/personnel/certificate/certificate.actions.ts'
import {loadCertificateSigning} from '#modules/personnel/certificate/certificate.paper.ts'
import {buildEntryFormValues} from '#modules/personnel/entry/entry.page.ts'
import {listOfficialEntries} from '#modules/personnel/entry/entry.store.ts'
import {findEntryKind} from '#modules/personnel/entry/entry-kind.ts'
import {findVisibleOfficial} from '#modules/personnel/official/official-file.store.ts'
import {certifyFile, requestFileCorrection} from '#modules/personnel/owner/owner.actions.ts'
import {loadDemoCallerByUsername} from '../acting.ts'
import {filesText as text} from './texts/index.ts'

export async function seedFileCorrectionRequest(deps: Deps): Promise<void> {
  const owner = await loadDemoCallerByUsername(deps, 'official')
  const id = owner.actor.officialId ?? ''
  const kind = findEntryKind('education')
  const [degree] = await listOfficialEntries(deps.db, id, ['education'])
  if (!kind || !degree) throw new Error('the example official has no file')
  const stood = buildEntryFormValues(kind, degree, {t: translator('th'), lang: 'th'})
  await transact(deps, owner, (tx) => certifyFile(tx, id))
  await transact(deps, owner, (tx) =>
    requestFileCorrection(
      tx,
      id,
      {about: kind.name, entryId: degree.entryId, stood},
      {
        typed: {...stood, major: text.correction.major},
        request: text.correction.request,
        document: [],
        keys: deps.keys,
      },
    ),
  )
}

/**
 * Seeds one issued certificate and one pending request. This runs after the salary rounds, because a certificate states
 * the current salary.
 */
export async function seedCertificateRequests(deps: Deps): Promise<void> {
  const owner = await loadDemoCallerByUsername(deps, 'official')
  const hr = await loadDemoCallerByUsername(deps, 'hr-officer')
  const id = owner.actor.officialId ?? ''
  const row = await findVisibleOfficial(deps.db, hr.ability, id)
  if (!row) throw new Error('the example official has no file')
  const [signer] = (await loadCertificateSigning(deps, deps.db, row)).signers
  const issued = await transact(deps, owner, (tx) =>
    requestCertificate(tx, id, {purpose: text.certificates.mortgage, withSalary: true}),
  )
  await transact(deps, hr, (tx) =>
    answerCertificateRequest(tx, deps, issued, {outcome: 'issue', signer: signer?.id ?? '', reason: null, version: 1}),
  )
  await transact(deps, owner, (tx) => requestCertificate(tx, id, {purpose: text.certificates.visa, withSalary: false}))
}
