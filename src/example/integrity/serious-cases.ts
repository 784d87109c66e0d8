// Serious cases of the example.
import {Refusal} from '#lib'
import {secretMatterDemo} from '../committee/offer.ts'
import {
  byHand,
  chargedWith,
  type Deed,
  entered,
  receiptSent,
  reported,
  type Story,
  signed,
  step,
  takenUp,
} from './deeds.ts'

const committee = {chair: 'เพ็ญศรี แก้วมามุก', members: 'หทัยรัตน์ ทองศรี', rankConfirmed: 'yes'}
const place = 'ห้องประชุมชั้น 3 ศาลากลางจังหวัดมุกดาหาร'

/** A long holiday can put the first meeting off beyond its deadline, and the form then asks for the reason. */
const meeting =
  (purpose: string, text: string, by?: string): Deed =>
  (scene) => {
    const record = (more = {}) => step('meeting', {purpose, place, words: text, ...more}, by)(scene)
    return record().catch((error) => {
      if (!(error instanceof Refusal && error.problems.some(({field}) => field === 'whyLate'))) throw error
      return record({whyLate: 'ติดวันหยุดราชการต่อเนื่องหลายวัน'})
    })
  }

const toSubcommittee = (text: string) => signed('sent-to-committee', {to: 'province', words: text})
const beforeSubcommittee =
  (resolution: string): Deed =>
  ({deps}) =>
    secretMatterDemo(deps, resolution)

const appealWon: Story = [
  [
    540,
    entered('ศศิธร ศรีลาสาร', {
      title: 'รายงานผลการรังวัดที่ดินเป็นเท็จ',
      category: 'duty',
      what: 'รายงานว่าเจ้าของที่ดินข้างเคียงมารับรองแนวเขตครบ ทั้งที่ไม่ได้มา ทำให้โฉนดที่ออกใหม่ทับที่ดินข้างเคียงราว 2 งาน',
      evidence: 'สำเนาใบรับรองแนวเขต',
      name: 'นางทองสุข นาดอน',
    }),
    receiptSent,
  ],
  [534, takenUp('คำร้องระบุแปลงที่ดินและมีสำเนาเอกสารประกอบ')],
  [
    511,
    signed('grounds-decided', {grounds: 'serious', words: 'ลายมือชื่อในใบรับรองแนวเขตต่างจากตัวอย่างในสารบบอย่างเห็นได้ชัด'}),
    signed('inquiry-ordered', {...committee, secretary: 'ดวงใจ ภูเกษสิงห์', words: 'รายงานผลการรังวัดที่ดินเป็นเท็จ'}),
  ],
  [508, step('chair-informed'), step('order-served', byHand)],
  [504, meeting('first', 'กำหนดประเด็นสอบสวน และให้เรียกสารบบที่ดินมาตรวจ')],
  [
    471,
    meeting('charge', 'พยานหลักฐานเพียงพอที่จะแจ้งข้อกล่าวหา'),
    chargedWith(140, {
      act: 'รายงานว่าเจ้าของที่ดินข้างเคียงรับรองแนวเขตครบถ้วน ซึ่งไม่เป็นความจริง',
      whenWhere: 'เวลาประมาณ 10.00 น. ที่แปลงที่ดินในอำเภอคำชะอี',
      section: 'มาตรา 85 (7)',
      words: 'ใบรับรองแนวเขต รายงานการรังวัด และตัวอย่างลายมือชื่อในสารบบ',
      answerDays: '15',
    }),
    step('charge-served', byHand),
  ],
  [459, step('heard', {answer: 'denies', words: 'มีผู้มาแสดงตนพร้อมหนังสือมอบอำนาจ จึงเชื่อโดยสุจริตว่าเป็นผู้แทน'})],
  [
    436,
    meeting('opinion', 'เห็นเป็นเอกฉันท์ว่าเป็นความผิดวินัยอย่างร้ายแรง'),
    step('inquiry-reported', {
      found: 'เจ้าของที่ดินข้างเคียงไม่ได้มารับรองแนวเขต และไม่พบหนังสือมอบอำนาจในสารบบ',
      words: 'คำชี้แจงไม่มีเอกสารสนับสนุน จึงมีน้ำหนักน้อยกว่าพยานเอกสาร',
      guilt1: 'serious',
      section1: 'มาตรา 85 (7)',
      penalty1: 'ปลดออก',
    }),
  ],
  [415, toSubcommittee('เห็นพ้องกับคณะกรรมการสอบสวนว่าควรลงโทษปลดออกจากราชการ')],
  [394, beforeSubcommittee('ให้ลงโทษปลดออกจากราชการ')],
  [
    389,
    step('resolved', {guilt: 'serious', penalty: 'ปลดออก'}),
    signed('penalty-ordered', {
      penalty: 'ปลดออก',
      section: '85 (7)',
      words: 'รายงานเท็จว่าเจ้าของที่ดินข้างเคียงรับรองแนวเขตครบถ้วน เป็นเหตุให้เสียหายแก่ราชการอย่างร้ายแรง',
    }),
    step('penalty-served', byHand),
  ],
  [374, signed('reported-up', {to: 'ministry-subcommittee'})],
  [368, step('appealed', {letter: 'นร 1010.3/41', words: 'ขอให้ยกเลิกคำสั่ง เพราะพบหนังสือมอบอำนาจแล้ว'})],
  [
    255,
    step('appeal-decided', {
      letter: 'เรื่องแดงที่ 0058169',
      by: 'commission',
      outcome: 'quashed',
      words: 'หนังสือมอบอำนาจมีอยู่จริงแต่ถูกเก็บผิดสารบบ ฟังไม่ได้ว่ารายงานเท็จ',
    }),
  ],
  [246, signed('penalty-cancelled', {})],
  [239, step('closed'), step('told', {what: 'result', words: 'การดำเนินการทางวินัยเสร็จสิ้นแล้ว'})],
]

/** The holder of the account `unit-contact` is the secretary of its committee. */
const anonymous: Story = [
  [
    101,
    reported('สุวิทย์ ลำสีสุข', {
      title: 'เรียกรับเงินจากผู้รับจ้างก่อนเบิกจ่าย',
      category: 'corruption',
      against: 'เจ้าหน้าที่พัสดุ สำนักงานพัฒนาชุมชนจังหวัด',
      what: 'ผู้รับจ้างจัดงานแสดงสินค้าต้องโอนเงินร้อยละ 5 ของค่าจ้างให้เจ้าหน้าที่ก่อน เรื่องเบิกจ่ายจึงจะเดิน',
      evidence: 'รายการโอนเงินสามครั้งเข้าบัญชีของเจ้าหน้าที่',
      signed: 'no',
    }),
    receiptSent,
  ],
  [
    98,
    step('post-stated', {
      administration: 'provincial',
      department: 'กรมการพัฒนาชุมชน',
      source: 'คำสั่งแต่งตั้งของกรมการพัฒนาชุมชน',
    }),
    signed('screened', {
      end: 'ours',
      marks: ['identified', 'enough'],
      unsigned: 'evidence',
      words: 'แม้ไม่ลงชื่อ แต่ระบุรายการโอนเงินและสัญญาจ้างที่ตรวจสอบได้',
    }),
    signed('fact-finding-ordered', {chair: 'วิไลวรรณ อุปวิบุตร'}),
  ],
  [
    65,
    step('fact-finding-reported', {
      words: 'มีเงินโอนจากผู้รับจ้างสามครั้ง รวม 42,500 บาท แต่ละครั้งก่อนวันวางฎีกาไม่เกินสามวัน',
      reasons: 'ยอดเงินตรงกับร้อยละ 5 ของค่าจ้างทุกสัญญา',
      grounds: 'yes',
    }),
  ],
  [
    57,
    signed('grounds-decided', {grounds: 'serious', corruption: 'yes', words: 'เห็นพ้องกับรายงานการสืบสวน'}),
    signed('inquiry-ordered', {...committee, secretary: 'วราภรณ์ ปากดี', words: 'เรียกรับเงินจากผู้รับจ้างก่อนเบิกจ่าย'}),
  ],
  [53, step('chair-informed'), step('order-served', byHand), signed('nacc-told', {to: 'เลขาธิการคณะกรรมการ ป.ป.ช.'})],
  [49, meeting('first', 'ให้สอบปากคำผู้รับจ้าง และขอรายการเดินบัญชีจากธนาคาร', 'unit-contact')],
  [
    29,
    step(
      'statement',
      {
        of: 'witness',
        name: 'นายอนันต์ จัดงานดี',
        post: 'หุ้นส่วนผู้จัดการของผู้รับจ้าง',
        place,
        words: 'โอนเงินทั้งสามครั้งตามที่เจ้าหน้าที่แจ้ง เพราะเกรงว่าจะได้รับค่าจ้างล่าช้า ไม่เคยกู้ยืมเงินกัน',
      },
      'unit-contact',
    ),
    step('evidence', {item: 'รายการเดินบัญชีหกเดือน', from: 'ธนาคารเจ้าของบัญชี', form: 'copy'}, 'unit-contact'),
  ],
]

const fromNacc: Story = [
  [
    10,
    entered('ศรายุทธ รัตนสีล้ำ', {
      channel: 'nacc',
      letter: 'ปช 0040(มห)/118',
      title: 'เบิกค่าอาหารและที่พักของการอบรมที่ไม่ได้จัดจริง',
      category: 'corruption',
      what: 'คณะกรรมการ ป.ป.ช. ส่งรายงานการไต่สวนและมติชี้มูลความผิด เพื่อให้พิจารณาโทษทางวินัย',
      signed: 'no',
    }),
    step('finding-received', {
      offence: 'corruption',
      section: 'มาตรา 85 (1)',
      words: 'ทำหลักฐานการอบรมเกษตรกรสี่รุ่นเป็นเท็จ และเบิกเงิน 186,000 บาทไปเป็นของตน',
    }),
  ],
]

const onTheAgenda: Story = [
  [
    44,
    entered('สุรชัย หอมสีขันธ์', {
      channel: 'commander',
      sender: 'พัฒนาการจังหวัดมุกดาหาร',
      letter: 'มห 0019/ล 27',
      title: 'ยักยอกเงินค่าจำหน่ายสินค้าชุมชน',
      category: 'conduct',
      what: 'ศาลมีคำพิพากษาถึงที่สุดให้จำคุกหกเดือน ฐานยักยอกเงินของกลุ่มอาชีพซึ่งฝากไว้เป็นการส่วนตัว',
      signed: 'no',
    }),
  ],
  [42, takenUp('ผู้บังคับบัญชารายงานพร้อมสำเนาคำพิพากษา')],
  [
    24,
    signed('grounds-decided', {grounds: 'serious', words: 'ได้รับโทษจำคุกโดยคำพิพากษาถึงที่สุด มิใช่ความผิดโดยประมาทหรือลหุโทษ'}),
    signed('manifest', {
      ground: 'sentence',
      matter: 'ยักยอกเงินค่าจำหน่ายสินค้าชุมชน',
      proof: 'สำเนาคำพิพากษาและหนังสือรับรองคดีถึงที่สุด',
      words: 'คำพิพากษาถึงที่สุดให้จำคุกหกเดือน โดยไม่รอการลงโทษ',
    }),
  ],
  [8, toSubcommittee('เป็นความผิดวินัยอย่างร้ายแรงตามมาตรา 85 (6) เห็นควรลงโทษไล่ออกจากราชการ')],
]

export const seriousCases = [appealWon, anonymous, fromNacc, onTheAgenda]
