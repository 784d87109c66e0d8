import test from 'ava'
import {createNameFreezer} from '#services/approvals'

test('a document that names one unit in two ways gets the same names when it is regenerated for signing', (t) => {
  const names = ['หน่วยตรวจสอบภายในจังหวัด', 'หน่วยงานตรวจสอบภายใน']
  const proposed = createNameFreezer()
  const first = names.map((name) => proposed.say('unit', name))
  const signed = createNameFreezer(proposed.usedNames)
  t.deepEqual(
    names.map((name) => signed.say('unit', name)),
    first,
  )
})
