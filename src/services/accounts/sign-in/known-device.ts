// Recognises a browser from which an account has signed in before. The browser's cookie holds a device ID, signed
// together with the account's ID and password hash. Nothing is stored on the server, and changing the password
// or restoring a backup invalidates these signatures.
import {randomBytes} from 'node:crypto'
import {blindIndex, type Keys} from '#lib'

export const knownDeviceCookie = 'mukda_known'
export const knownDeviceDays = 180

/** The maximum number of accounts that one known-device cookie remembers. Several people may share a browser. */
const maxDeviceMarks = 5

type Owner = {id: string; passwordHash: string | null; restoreId?: string | undefined}

const signature = (keys: Pick<Keys, 'index'>, device: string, {id, passwordHash, restoreId = ''}: Owner) =>
  blindIndex(keys, 'identity.known-device', `${device} ${id} ${passwordHash}${restoreId}`).slice(0, 32)

/**
 * Returns the device id if the known-device cookie has a valid signature for this account, or null for an unknown
 * browser.
 */
export function findKnownDeviceId(keys: Pick<Keys, 'index'>, cookie: string | undefined, owner: Owner): string | null {
  for (const mark of (cookie ?? '').split('~').slice(0, maxDeviceMarks)) {
    const [device = '', signed = ''] = mark.split('.')
    if (device && signed === signature(keys, device, owner)) return device
  }
  return null
}

/** Returns the known-device cookie's value with this account's signed device id added or moved to the front. */
export function addAccountToKnownDeviceCookie(
  keys: Pick<Keys, 'index'>,
  cookie: string | undefined,
  owner: Owner,
): string {
  const device = findKnownDeviceId(keys, cookie, owner) ?? randomBytes(9).toString('hex')
  const mark = `${device}.${signature(keys, device, owner)}`
  const others = (cookie ?? '')
    .split('~')
    .filter((other) => /^[0-9a-f]{18}\.[0-9a-f]{32}$/.test(other) && other !== mark)
  return [mark, ...others].slice(0, maxDeviceMarks).join('~')
}
