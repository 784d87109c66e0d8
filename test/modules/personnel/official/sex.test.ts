import test from 'ava'
import {sexOf} from '#modules/personnel/official/sex.ts'

test('the sex follows an English title unless somebody has stated it', (t) => {
  t.is(sexOf({sex: null, title: 'Mr'}), 'ชาย')
  for (const title of ['Mrs', 'Miss', 'Ms']) t.is(sexOf({sex: null, title}), 'หญิง', title)
  t.is(sexOf({sex: 'หญิง', title: 'Mr'}), 'หญิง')
})
