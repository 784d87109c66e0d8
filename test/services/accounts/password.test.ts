import test from 'ava'
import {translator} from '#core'
import {limitConcurrency} from '#services/accounts/password/limit-concurrency.ts'
import {minPasswordLength} from '#services/accounts/password/new-password.ts'
import {hashPassword, verifyPassword} from '#services/accounts/password/password.ts'
import {describeDevice} from '#services/accounts/session/device.ts'
import {addAccountToKnownDeviceCookie, findKnownDeviceId} from '#services/accounts/sign-in/known-device.ts'

test('a password verifies in any Unicode normalisation form, and a different password does not', async (t) => {
  const stored = await hashPassword('น้ำใจ งดงาม café')
  t.true(await verifyPassword(stored, 'น้ำใจ งดงาม cafe\u0301'))
  t.false(await verifyPassword(stored, 'น้ำใจ งดงาม cafe'))
  t.false(await verifyPassword(null, 'น้ำใจ งดงาม café'))
  t.not(await hashPassword('น้ำใจ งดงาม café'), stored)
})

test('`limitConcurrency` caps parallel tasks, runs them in order, and frees the slot of a failed task', async (t) => {
  const inTurn = limitConcurrency(2)
  let running = 0
  let most = 0
  const order: number[] = []
  const work = (id: number) =>
    inTurn(async () => {
      most = Math.max(most, ++running)
      await new Promise((resolve) => setImmediate(resolve))
      running--
      order.push(id)
      if (id === 1) throw new Error('one')
    })
  const all = await Promise.allSettled([0, 1, 2, 3, 4].map(work))
  t.is(most, 2)
  t.deepEqual(order, [0, 1, 2, 3, 4])
  t.is(all.filter(({status}) => status === 'rejected').length, 1)
})

test('a browser is a known device for each account that signed in with it, until that account’s password changes', (t) => {
  const keys = {index: Buffer.alloc(32, 1)}
  const malee = {id: 'malee', passwordHash: 'a'}
  const somchai = {id: 'somchai', passwordHash: 'b'}
  const cookie = addAccountToKnownDeviceCookie(keys, addAccountToKnownDeviceCookie(keys, undefined, malee), somchai)
  const device = findKnownDeviceId(keys, cookie, malee)
  t.truthy(device)
  t.truthy(findKnownDeviceId(keys, cookie, somchai))
  t.is(findKnownDeviceId(keys, cookie, {...malee, passwordHash: 'c'}), null)
  t.is(findKnownDeviceId({index: Buffer.alloc(32, 2)}, cookie, malee), null)
  t.is(
    findKnownDeviceId(keys, addAccountToKnownDeviceCookie(keys, cookie, malee), malee),
    device,
    'the same browser stays the same device',
  )
  t.is(addAccountToKnownDeviceCookie(keys, cookie, malee).split('~').length, 2)
  for (const junk of [undefined, '', '~', '.', `${device}.`, 'x'.repeat(5000)])
    t.is(findKnownDeviceId(keys, junk, malee), null)
})

test('a user agent is described by its browser and operating system names', (t) => {
  const told = (agent: string) => {
    const {key, values} = describeDevice(agent)
    return translator('th')(key, values)
  }
  const webkit = 'AppleWebKit/537.36 (KHTML, like Gecko)'
  t.is(
    told(`Mozilla/5.0 (Windows NT 10.0; Win64; x64) ${webkit} Chrome/141.0 Safari/537.36 Edg/141.0`),
    'Edge บน Windows',
  )
  t.is(told(`Mozilla/5.0 (Linux; Android 15) ${webkit} Chrome/141.0 Mobile Safari/537.36 Line/15.1`), 'LINE บน Android')
  t.is(
    told('Mozilla/5.0 (iPhone; CPU iPhone OS 19_0 like Mac OS X) AppleWebKit/605 Version/19.0 Safari/604.1'),
    'Safari บน iOS',
  )
  t.is(told('curl/8.5'), 'โปรแกรมอื่น')
})

test('the password help text states the minimum length', (t) => {
  for (const lang of ['th', 'en'] as const)
    t.regex(translator(lang)('identity.password.help'), new RegExp(`\\b${minPasswordLength}\\b`))
})
