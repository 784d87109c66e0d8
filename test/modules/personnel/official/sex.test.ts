import test from 'ava'
import {sexOf} from '#modules/personnel/official/sex.ts'

test('sex is derived from an English title unless it was entered explicitly', (t) => {
  t.is(sexOf({sex: null, title: 'Mr'}), 'ชาย')
  for (const title of ['Mrs', 'Miss', 'Ms']) t.is(sexOf({sex: null, title}), 'หญิง', title)
  t.is(sexOf({sex: 'หญิง', title: 'Mr'}), 'หญิง')
})
