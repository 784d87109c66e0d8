import test from 'ava'
import {spellOutBahtAmount} from '#thai'

test('spellOutBahtAmount spells out an amount of baht and satang in Thai words, as official documents do', (t) => {
  const labels: Record<number, string> = {
    0: 'ศูนย์บาทถ้วน',
    1: 'หนึ่งบาทถ้วน',
    10: 'สิบบาทถ้วน',
    11: 'สิบเอ็ดบาทถ้วน',
    21: 'ยี่สิบเอ็ดบาทถ้วน',
    101: 'หนึ่งร้อยเอ็ดบาทถ้วน',
    25470: 'สองหมื่นห้าพันสี่ร้อยเจ็ดสิบบาทถ้วน',
    1000001: 'หนึ่งล้านเอ็ดบาทถ้วน',
    12500000: 'สิบสองล้านห้าแสนบาทถ้วน',
  }
  for (const [baht, text] of Object.entries(labels)) t.is(spellOutBahtAmount(Number(baht) * 100), text)
  t.is(spellOutBahtAmount(15_025), 'หนึ่งร้อยห้าสิบบาทยี่สิบห้าสตางค์')
  t.is(spellOutBahtAmount(50), 'ห้าสิบสตางค์')
})
