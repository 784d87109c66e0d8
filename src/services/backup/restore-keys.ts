// Chooses the keys with which a backup is restored, and makes them the installation's keys.
import {type Deps, hasExampleKey} from '#core'
import {findKeys, type Keys, parseKeys, saveKeys} from '#lib'
import {isBackupEncryptedWith} from './sealed-file.ts'

/** A problem with the keys of a restore. Its message is `backup.problem.<problem>`. */
export class RestoreKeyError extends Error {
  readonly problem: 'notKeyFile' | 'publicKeys' | 'keyNotSaved'
  constructor(problem: RestoreKeyError['problem'], options?: ErrorOptions) {
    super(problem, options)
    this.problem = problem
  }
}

/** @throws RestoreKeyError for the example's public keys, which no office may adopt */
function requirePrivateKeys(keys: Keys): Keys {
  if (hasExampleKey(keys)) throw new RestoreKeyError('publicKeys')
  return keys
}

/**
 * Reads the key file that was handed in with a backup.
 * @throws RestoreKeyError
 */
export function parseKeyFileForRestore(content: Uint8Array): Keys {
  const keys = parseKeys(content)
  if (!keys) throw new RestoreKeyError('notKeyFile')
  return requirePrivateKeys(keys)
}

/**
 * Chooses between the server's own keys and those of a key file that was copied to `SECRET_FILE` after the start.
 * @throws RestoreKeyError
 */
export async function chooseInstalledKeys({keys, config}: Deps, backup: string): Promise<Keys> {
  if (await isBackupEncryptedWith(backup, keys)) return keys
  return requirePrivateKeys(findKeys(config.secretFile) ?? keys)
}

/** @throws RestoreKeyError if the key file cannot be written, as when it is mounted read-only */
export const saveRestoredKeys = (secretFile: string, keys: Keys): Promise<void> =>
  saveKeys(secretFile, keys).catch((cause) => {
    throw new RestoreKeyError('keyNotSaved', {cause})
  })
