// What the agreements of the example province promise, and how they turned out. Targets and results are written as
// people write them; last year's results come before this year's.
import type {Direction} from '#modules/performance/tables.ts'

/** `null`: there is no data, and `note` says why. `undefined`: nothing has been reported yet. */
export type ReportedValue = number | null | undefined

export type DemoIndicator = {
  name: string
  weight: number
  measure: string
  direction: Direction
  targets: number[]
  dataSource: string
  /** Last year's results after 6, 9 and 12 months. */
  last: ReportedValue[]
  /** This year's result after 3 months. */
  now: ReportedValue
  note?: string
  /** Why the province's figure is not that of the agency that carries it. */
  ownSource?: string
  /** Its result adds up over the year, so its targets are divided by months. */
  prorated?: true
  /** Its result is a percentage of these two, which the province takes from the agencies' reports. */
  parts?: [numerator: string, denominator: string]
}

const disbursement = 'ร้อยละการเบิกจ่ายงบลงทุนเทียบกับเป้าหมายรายไตรมาส'
const projects = 'ร้อยละของโครงการตามแผนปฏิบัติราชการของจังหวัดที่ดำเนินการได้ตามแผน'
const complaints = 'จำนวนวันเฉลี่ยที่ใช้แก้ไขเรื่องร้องเรียนของศูนย์ดำรงธรรมจนได้ข้อยุติ'
const fever = 'อัตราป่วยด้วยโรคไข้เลือดออกต่อประชากรแสนคน'
const digital = 'ร้อยละของบุคลากรที่ผ่านการอบรมทักษะดิจิทัล'
const openData = 'เผยแพร่ชุดข้อมูลเปิดของจังหวัดครบตามแผน'

const percent = {measure: 'ร้อยละ', direction: 'rising'} as const

export const ofProvince: DemoIndicator[] = [
  {
    ...percent,
    name: disbursement,
    weight: 15,
    targets: [80, 85, 90, 95, 100],
    dataSource: 'ระบบ New GFMIS Thai',
    parts: ['เงินที่เบิกจ่ายแล้ว (ล้านบาท)', 'เป้าหมายการเบิกจ่าย (ล้านบาท)'],
    last: [],
    now: undefined,
  },
  {
    ...percent,
    name: projects,
    weight: 15,
    targets: [70, 75, 80, 85, 90],
    dataSource: 'รายงานความก้าวหน้าโครงการของส่วนราชการ',
    last: [72, 79, 88],
    now: 71.5,
    ownSource: 'นับรวมโครงการของทุกส่วนราชการในจังหวัด',
  },
  {
    name: complaints,
    weight: 15,
    measure: 'วัน',
    direction: 'falling',
    targets: [30, 25, 20, 15, 10],
    dataSource: 'ระบบเรื่องร้องเรียนของศูนย์ดำรงธรรมจังหวัด',
    last: [24, 19, 14.5],
    now: 17,
  },
  {
    name: fever,
    weight: 15,
    measure: 'ต่อประชากรแสนคน',
    direction: 'falling',
    targets: [100, 90, 80, 70, 60],
    dataSource: 'รายงานเฝ้าระวังโรคของสำนักงานสาธารณสุขจังหวัด',
    prorated: true,
    last: [39, 53, 66],
    now: 19,
  },
  {
    ...percent,
    name: digital,
    weight: 10,
    targets: [60, 65, 70, 75, 80],
    dataSource: 'ทะเบียนการฝึกอบรมของจังหวัด',
    last: [58, 69, 77],
    now: 66,
    ownSource: 'นับรวมบุคลากรของทุกส่วนราชการในจังหวัด',
  },
  {
    name: 'จำนวนวันที่ฝุ่นละออง PM2.5 เกินค่ามาตรฐาน',
    weight: 10,
    measure: 'วัน',
    direction: 'falling',
    targets: [40, 35, 30, 25, 20],
    dataSource: 'สถานีตรวจวัดคุณภาพอากาศ',
    last: [31, 33, 33],
    now: null,
    note: 'เครื่องตรวจวัดขัดข้องตั้งแต่ต้นเดือนธันวาคม อยู่ระหว่างซ่อม',
  },
  {
    name: openData,
    weight: 10,
    measure: 'ครบหรือไม่ครบ',
    direction: 'yes-no',
    targets: [],
    dataSource: 'ระบบบัญชีข้อมูลภาครัฐ',
    last: [0, 1, 1],
    now: 1,
  },
  {
    name: 'ผลการประเมินสถานะการเป็นระบบราชการ 4.0 (PMQA 4.0)',
    weight: 10,
    measure: 'คะแนน',
    direction: 'rising',
    targets: [280, 290, 300, 310, 320],
    dataSource: 'การประเมินตนเองของจังหวัดตามเกณฑ์ PMQA 4.0',
    last: [286, 297, 311.9],
    now: 302,
  },
]

type DemoAgency = {
  account: string
  unit: string
  /**
   * The province's indicators that this agency carries, each with its weight in the agency's agreement and its own
   * results. `outOf` is the denominator of a percentage.
   */
  carries: {name: string; weight: number; last: ReportedValue[]; now: ReportedValue; outOf?: number}[]
  own: DemoIndicator[]
}

export const agencies: DemoAgency[] = [
  {
    account: 'unit-head',
    unit: 'คลจ.มห',
    carries: [{name: disbursement, weight: 40, last: [86, 92.5, 97], now: 91, outOf: 300}],
    own: [
      {
        ...percent,
        name: 'ร้อยละของหน่วยงานที่ส่งรายงานการเงินประจำเดือนทันกำหนด',
        weight: 35,
        targets: [80, 85, 90, 95, 100],
        dataSource: 'ทะเบียนรับรายงานของสำนักงานคลังจังหวัด',
        last: [88, 93, 96],
        now: 94,
      },
      {
        name: 'จำนวนวันเฉลี่ยที่ใช้ตรวจรายการขอเบิกเงิน',
        weight: 25,
        measure: 'วันทำการ',
        direction: 'falling',
        targets: [3, 2.5, 2, 1.5, 1],
        dataSource: 'ระบบ New GFMIS Thai',
        last: [2.2, 1.9, 1.6],
        now: 1.8,
      },
    ],
  },
  {
    account: 'head-of-office',
    unit: 'สนจ.มห',
    carries: [
      {name: projects, weight: 35, last: [74, 80, 89], now: 73},
      {name: complaints, weight: 25, last: [24, 19, 14.5], now: 17},
      {name: digital, weight: 20, last: [61, 72, 80], now: undefined},
      {name: openData, weight: 20, last: [0, 1, 1], now: undefined},
    ],
    own: [],
  },
  {
    account: 'health-head',
    unit: 'สสจ.มห',
    carries: [
      {name: disbursement, weight: 20, last: [79, 88, 93], now: 84, outOf: 100},
      {name: fever, weight: 45, last: [39, 53, 66], now: 19},
    ],
    own: [
      {
        ...percent,
        name: 'ร้อยละของผู้สูงอายุที่ได้รับการคัดกรองสุขภาพ',
        weight: 35,
        targets: [75, 80, 85, 90, 95],
        dataSource: 'ระบบคลังข้อมูลด้านการแพทย์และสุขภาพ',
        last: [70, 82, 91],
        now: 78,
      },
    ],
  },
]

/** The head of a group and one official, each with the indicator they carry from their office's agreement this year. */
export const below = [
  {
    account: 'hr-head',
    kind: 'agency.group',
    carries: {name: digital, weight: 60},
    own: {
      ...percent,
      name: 'ร้อยละของคำสั่งบรรจุ แต่งตั้ง และย้ายที่ออกภายใน 7 วันทำการ',
      weight: 40,
      targets: [80, 85, 90, 95, 100],
      dataSource: 'ทะเบียนคำสั่งของจังหวัด',
    },
  },
  {
    account: 'official',
    kind: 'agency.person',
    carries: {name: complaints, weight: 70},
    own: {
      ...percent,
      name: 'ร้อยละของเรื่องที่บันทึกในระบบครบถ้วนภายในวันที่รับเรื่อง',
      weight: 30,
      targets: [80, 85, 90, 95, 100],
      dataSource: 'ระบบเรื่องร้องเรียนของศูนย์ดำรงธรรมจังหวัด',
    },
  },
] as const

export const labels = {
  achievements: 'ดำเนินการตามแผนปฏิบัติราชการได้ต่อเนื่อง มีการติดตามความก้าวหน้าทุกเดือนในที่ประชุมหัวหน้าส่วนราชการประจำจังหวัด',
  obstacles: 'การจัดซื้อจัดจ้างบางรายการล่าช้าเพราะต้องแก้ไขแบบรูปรายการ',
  plans: 'ให้หน่วยงานเจ้าของโครงการรายงานรายการที่ยังไม่ผูกพันสัญญาทุกสองสัปดาห์',
}
