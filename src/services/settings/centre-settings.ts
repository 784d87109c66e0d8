// The settings of the Damrongtham (public complaints) centre. The default lists are those used by other provinces'
// centres.
export const damrongthamCentreSettings = {
  'centre.open': {kind: 'switch', default: 'off'},
  'centre.hrTopics': {kind: 'list', default: ['การใช้อำนาจของเจ้าหน้าที่รัฐ'] as string[], max: 60},
  'centre.channels': {
    kind: 'list',
    default: [
      'มาด้วยตนเอง',
      'จดหมาย',
      'สายด่วน 1567',
      'ลงพื้นที่/หน่วยเคลื่อนที่เร็ว',
      'ตู้ราชสีห์',
      'เว็บไซต์',
      'แอป MOI1567',
      'ผ่านหน่วยงานอื่น',
      'อื่น ๆ',
    ] as string[],
    max: 60,
  },
  'centre.topics': {
    kind: 'list',
    default: [
      'ที่ทำกิน',
      'หนี้สิน',
      'ป่าไม้',
      'ยาเสพติด',
      'บ่อนการพนัน',
      'ผู้มีอิทธิพล',
      'อาวุธสงคราม',
      'การใช้อำนาจของเจ้าหน้าที่รัฐ',
      'ถนน น้ำ และไฟฟ้า',
      'เหตุเดือดร้อนรำคาญ',
      'สวัสดิการ',
      'คุ้มครองผู้บริโภค',
      'เขตเศรษฐกิจพิเศษ',
      'อื่น ๆ',
    ] as string[],
    max: 60,
  },
  'centre.importances': {
    kind: 'list',
    default: ['ทั่วไป', 'สำคัญ', 'บัตรสนเท่ห์', 'ผลกระทบวงกว้าง', 'นโยบายสำคัญ'] as string[],
    max: 60,
  },
  'centre.outsideSystems': {kind: 'list', default: ['1567', 'e-CMIS'] as string[], max: 60},
  'centre.smallestShown': {kind: 'number', default: 5, min: 3, max: 20},
  'centre.letterPrefix': {kind: 'text', default: '', max: 40},
  // The seven types of public body, such as courts and the military, to which the governor may send requests but not
  // orders (rule DT-04). Each entry lists keywords that identify such a body by its name.
  'centre.askedOnly': {
    kind: 'list',
    default: [
      'ราชการในพระองค์, สำนักพระราชวัง, องคมนตรี, ถวายความปลอดภัย',
      'ทหาร, กองทัพ, กองพัน, กองพล, กองกำลัง, กลาโหม, สัสดี, นรข.',
      'ศาลจังหวัด, ศาลแขวง, ศาลเยาวชน, ศาลแรงงาน, ศาลแพ่ง, ศาลอาญา, ศาลอุทธรณ์, ศาลฎีกา, ศาลยุติธรรม, ศาลปกครอง, ศาลรัฐธรรมนูญ',
      'อัยการ',
      'ตรวจเงินแผ่นดิน, สตง.',
      'การเลือกตั้ง, กกต.',
      'ป.ป.ช., ปราบปรามการทุจริตแห่งชาติ',
    ] as string[],
    max: 400,
  },
  'centre.services': {
    kind: 'list',
    default: [
      'ให้คำปรึกษากฎหมาย',
      'ข้อมูลข่าวสาร',
      'คุ้มครองผู้บริโภค',
      'ทะเบียนและบัตร',
      'สุขภาพ',
      'เกษตรและปศุสัตว์',
      'สวัสดิการและแรงงาน',
      'อื่น ๆ',
    ] as string[],
    max: 60,
  },
  'centre.places': {kind: 'list', default: [] as string[], max: 1000},
} as const
