export const settings = {
  reasons: {
    name: 'ชื่อเต็มของสำนักงาน',
    address: 'ที่อยู่สำหรับหนังสือส่งออก',
    phone: 'หมายเลขสมมติ',
    letterPrefix: 'ตามที่งานสารบรรณกำหนด',
    places: 'อำเภอและตำบลของจังหวัด',
  },
}
