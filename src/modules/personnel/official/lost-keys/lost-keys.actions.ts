// Recovers from the permanent loss of the key file: the register is preserved, and national IDs are restored from a
// workbook.

import {type Caller, canSome, type Deps, replaceEncryptionKeyFingerprint, transact} from '#core'
import {forbidden} from '#lib'
import {loadSavedImportAnswers} from '#services/imports'
import {retireSigningKeys} from '#services/seals'
import {loadImportUnitLookup} from '../../import/import-directory.ts'
import {findUploaderOffice} from '../../workbook/office.ts'
import {readOfficialsFile} from '../../workbook/read-officials-file.ts'
import {encryptNationalId, nationalIdIndex, tryDecryptNationalId} from '../official-row.ts'
import {expireImports, selectOfficialIdentities, storeNationalId} from './lost-keys.store.ts'

type Person = {firstName: string; surname: string; birthDate: string | null}
const identityKey = ({firstName, surname, birthDate}: Person) => `${firstName} ${surname} ${birthDate}`

/**
 * Switches the installation to its current encryption keys. A national ID that can no longer be decrypted is restored
 * from the workbook if exactly one row has the same name and birth date.
 * @returns how many IDs were restored (`given`) and how many are still `missing`
 */
export async function switchToCurrentEncryptionKeys(
  deps: Deps,
  caller: Caller,
  workbook: Uint8Array | null,
): Promise<{given: number; missing: number}> {
  const {db, keys, clock} = deps
  if (!canSome(caller.ability, 'create', 'Official')) throw forbidden()
  const {units} = await loadImportUnitLookup(db, caller.ability)
  const answers = await loadSavedImportAnswers(db, await findUploaderOffice(db, caller.actor))
  const {rows} = workbook ? await readOfficialsFile(workbook, {units, answers, today: clock.today()}) : {rows: []}
  const known = Map.groupBy(rows, ({official}) => identityKey(official))
  return transact(deps, caller, async (tx) => {
    await replaceEncryptionKeyFingerprint(tx.db, keys)
    await retireSigningKeys(tx, deps)
    await expireImports(tx.db, tx.now)
    const counts = {given: 0, missing: 0}
    for (const row of await selectOfficialIdentities(tx.db)) {
      if (tryDecryptNationalId(keys, row) !== null) continue
      const [found, ...others] = known.get(identityKey(row)) ?? []
      if (!found || others.length > 0) {
        counts.missing++
        continue
      }
      const {nationalId} = found.official
      const sealed = {
        nationalIdSealed: encryptNationalId(keys, nationalId),
        nationalIdIndex: nationalIdIndex(keys, nationalId),
      }
      await storeNationalId(tx.db, row.id, sealed)
      tx.record({
        type: 'personnel.official.id-given-back',
        subject: 'Official',
        subjectId: row.id,
        unitId: row.unitId,
      })
      counts.given++
    }
    tx.record({
      type: 'backup.key.renewed',
      subject: 'Backup',
      subjectId: caller.requestId ?? 'keys',
      unitId: null,
      after: counts,
    })
    return counts
  })
}
