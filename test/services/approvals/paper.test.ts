import test from 'ava'
import {createSubmittedNameLookup} from '#services/approvals'

test('when a document uses two different names for one unit, regenerating it for signing reproduces both names', (t) => {
  const names = ['หน่วยตรวจสอบภายในจังหวัด', 'หน่วยงานตรวจสอบภายใน']
  const proposed = createSubmittedNameLookup()
  const first = names.map((name) => proposed.say('unit', name))
  const signed = createSubmittedNameLookup(proposed.usedNames)
  t.deepEqual(
    names.map((name) => signed.say('unit', name)),
    first,
  )
})
