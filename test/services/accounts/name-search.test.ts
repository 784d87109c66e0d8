import test from 'ava'
import {formatNameWithPositionNumber} from '#services/accounts'

test('a name has brackets only if the official has a position number', (t) => {
  t.is(formatNameWithPositionNumber({name: 'สมชาย ใจดี', positionNumber: '12'}), 'สมชาย ใจดี (12)')
  t.is(formatNameWithPositionNumber({name: 'สมชาย ใจดี', positionNumber: null}), 'สมชาย ใจดี')
})
