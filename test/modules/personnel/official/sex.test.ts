import test from 'ava'
import {resolveOfficialSex} from '#modules/personnel/official/sex.ts'

test('sex is derived from an English title unless it was entered explicitly', (t) => {
  t.is(resolveOfficialSex({sex: null, title: 'Mr'}), 'ชาย')
  for (const title of ['Mrs', 'Miss', 'Ms']) t.is(resolveOfficialSex({sex: null, title}), 'หญิง', title)
  t.is(resolveOfficialSex({sex: 'หญิง', title: 'Mr'}), 'หญิง')
})
