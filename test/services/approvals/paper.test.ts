import test from 'ava'
import {createNameFreezer} from '#services/approvals'

test('when a document uses two different names for one unit, regenerating it for signing reproduces both names', (t) => {
  const names = ['หน่วยตรวจสอบภายในจังหวัด', 'หน่วยงานตรวจสอบภายใน']
  const proposed = createNameFreezer()
  const first = names.map((name) => proposed.say('unit', name))
  const signed = createNameFreezer(proposed.usedNames)
  t.deepEqual(
    names.map((name) => signed.say('unit', name)),
    first,
  )
})
