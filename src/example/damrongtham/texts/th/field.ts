export const field = {
  villages: {
    kokTum: 'บ้านกกตูม หมู่ 1',
    banKho: 'บ้านค้อ หมู่ 1 และหมู่ 2',
    pongKham: 'บ้านป่งขาม หมู่ 3',
    paRai: 'บ้านป่าไร่ หมู่ 1 และหมู่ 4',
    phuWong: 'บ้านภูวง หมู่ 2',
    naUdom: 'บ้านนาอุดม หมู่ 5',
    named: (subdistrict: string, spot: string) => `บ้าน${subdistrict} ${spot}`,
  },
  outing: {
    officers: (leader: string) => `${leader}\nปลัดอำเภอประจำตำบล\nนิติกรสำนักงานยุติธรรมจังหวัด`,
    cancellation: 'ศาลาประชาคมใช้เป็นที่พักของผู้ประสบภัย',
    postponement: 'ตรงกับงานบุญของหมู่บ้าน',
  },
  visit: {
    visitors: (leader: string) => `${leader}\nช่างรังวัดสำนักงานที่ดินจังหวัด\nผู้ใหญ่บ้าน`,
    found: 'ไม่พบหลักเขตด้านทิศเหนือ ผู้เกี่ยวข้องชี้แนวเขตไม่ตรงกัน\nทุกฝ่ายตกลงให้รังวัดสอบเขตก่อน',
  },
}
