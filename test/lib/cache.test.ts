import test from 'ava'
import {anonymousActor, buildAbility, canAccessAllMatchingRows} from '#core'
import {createObjectCache} from '#lib'

test('a value is cached per object and key, and the cache is cleared when it is full', (t) => {
  const cache = createObjectCache<object, string>(2)
  let made = 0
  const make = () => `${++made}`
  const one = {}
  const other = {}
  const found = [cache(one, 'a', make), cache(one, 'a', make), cache(one, 'b', make), cache(other, 'a', make)]
  t.deepEqual(found, ['1', '1', '2', '3'])
  t.is(cache(one, 'c', make), '4', 'more than may be kept: begun anew')
  t.is(cache(one, 'a', make), '5')
})

test('canAccessAllMatchingRows decides from permission rules on unitId, and throws if a rule depends on another field', (t) => {
  const ability = (define: Parameters<typeof buildAbility>[0][number]) =>
    buildAbility([define], anonymousActor, new Map())
  const some = ability(({allow}) => allow('read', 'Auditable', {unitId: {$in: ['a', 'b']}}))
  t.deepEqual(
    ['a', 'b', 'c'].map((unit) => canAccessAllMatchingRows(some, 'read', 'Auditable', {unitId: unit})),
    [true, true, false],
  )
  t.true(
    canAccessAllMatchingRows(
      ability(({allow}) => allow('read', 'Auditable')),
      'read',
      'Auditable',
      {unitId: 'c'},
    ),
  )
  t.false(
    canAccessAllMatchingRows(
      ability(() => {}),
      'read',
      'Auditable',
      {unitId: 'a'},
    ),
  )
  const odd = ability(({allow}) => allow('read', 'Auditable', {agencyId: 'a'}))
  t.throws(() => canAccessAllMatchingRows(odd, 'read', 'Auditable', {unitId: 'a'}), {message: /agencyId/})
})
