"""Grades as a teacher would, with the exports of each LMS. All names in files/ are invented.

The functions `imported_by_*` are short models of each system's import. They return the grades that it would store, and
fail if it would ask a question or refuse the file.
"""
import csv
import email.message
import io
import json
import pathlib
import quopri
import re
import subprocess
import unicodedata
import zipfile

import pytest

from command_line import write

FILES = pathlib.Path(__file__).resolve().parent / "files"
ALL_27 = FILES.parents[1] / "released/second/all_27.json"
WEEK = "https://raft.example/?set=elections+longest_log+split_vote+four_servers&title=Week+3"
ADA = "ada.lovelace+raft@example.org"


@pytest.fixture
def grade(cli, tmp_path, monkeypatch):
    """Runs `grade` in files/ and keeps its line endings. The test itself writes into its temporary folder."""
    def run(*arguments):
        done = subprocess.run([cli, "grade", *map(str, arguments)], cwd=FILES, capture_output=True, check=False)
        return done.returncode, done.stdout.decode("utf-8-sig"), done.stderr.decode()
    monkeypatch.chdir(tmp_path)
    return run


@pytest.fixture
def table(grade):
    def run(*arguments):
        status, out, err = grade(*arguments, "--out", "csv")
        assert status < 2, err
        return rows_in(out)
    return run


def text_of(name):
    return (FILES / name).read_text(encoding="utf-8-sig")


def rows_in(text):
    separator = max(",;\t", key=text.split("\n")[0].count)
    return list(csv.reader(io.StringIO(text, newline=""), delimiter=separator))


def row_of(rows, part):
    found = [dict(zip(rows[0], row)) for row in rows[1:] if any(part in cell for cell in row[:4])]
    assert len(found) == 1, (part, rows)
    return found[0]


def imported_by_canvas(rows):
    """After lib/gradebook_importer.rb of instructure/canvas-lms. Every cell replaces a grade, even an empty one."""
    header = rows[0]
    assert header[:2] == ["Student", "ID"] or header[:3] == ["LastName", "FirstName", "ID"], header
    key = header.index("ID")
    points = next(row for row in rows if "Points Possible" in row[0])
    students = [row for row in rows[1:] if row is not points and
                not all(re.fullmatch(r"\s*(Muted|Manual Posting.*)?\s*", cell) for cell in row)]
    assert all(row[key] for row in students), "asks which student a row is"
    grades = {}
    for i in range(header.index("Section") + 1, len(header)):
        if re.search("(Current|Final) (Score|Points|Grade)", header[i]) or re.search(r"read\s+only", points[i]):
            continue
        is_known = re.search(r"\(\d+\)$", header[i]) or header[i] in ("Notes", "Override Score")
        assert is_known, f"asks about the new assignment {header[i]}"
        grades[header[i]] = {row[key]: row[i] for row in students}
    return grades


def imported_by_moodle(rows, column):
    """After grade/import/csv/classes/load_data.php of moodle/moodle, in English, with this column mapped."""
    at = rows[0].index(column)
    assert all(re.fullmatch(r"-|[\d.]*", row[at]) for row in rows[1:]), "refuses a grade that is no number"
    return {row[2]: row[at] for row in rows[1:]}


def imported_by_worksheet(rows, last_graded="-"):
    """After importgradeslib.php and locallib.php in mod/assign/feedback/offline, which ignore other columns.

    They skip a row if its student was graded after the time in that row.
    """
    identifier, grade, changed = (rows[0].index(name) for name in ("Identifier", "Grade", "Last modified (grade)"))
    maximum = rows[0].index("Maximum Grade")
    assert all(0 <= float(row[grade]) <= float(row[maximum]) for row in rows[1:]), "skips a grade out of range"
    return {row[identifier].removeprefix("Participant "): row[grade] for row in rows[1:] if row[changed] == last_graded}


def imported_by_blackboard(text):
    """After Blackboard's "Uploading or Downloading Grade Center Items for Working Offline".

    A .csv file has commas, and every cell in quotes. A column without its number becomes a new one.
    """
    assert re.fullmatch(r'("([^"]|"")*"(,|\r?\n))+', text), text
    rows = rows_in(text)
    assert all(re.search(r"\|\d+$", name) for name in rows[0][4:]), rows[0]  # after the names and ids
    return {row[2]: row[-1] for row in rows[1:]}


def imported_by_brightspace(rows):
    """After D2L's "Importing grades", which says not to import names, addresses or weighted grades."""
    assert rows[0][-1] == "End-of-Line Indicator" and all(row[-1] == "#" for row in rows[1:]), rows
    assert rows[0][:-2] in (["OrgDefinedId"], ["Username"], ["OrgDefinedId", "Username"]), rows[0]
    assert " Points Grade" in rows[0][-2], rows[0]
    return {row[0]: row[-2] for row in rows[1:]}


def test_an_address_finds_its_login(table):
    row = row_of(table("siobhan_types_her_email.json", "--roster", "canvas.csv"), "soneill")
    assert int(row["solved"]) > 0 and row["remarks"] == "submitted as soneill@example.org", row


def test_zeros_that_excel_lost(table):
    row = row_of(table("ben_0012345.json", "--roster", "excel_lost_zeros.csv"), "bokri")
    assert int(row["solved"]) > 0 and row["remarks"] == "submitted as 0012345", row


def test_gradescope_says_which_id_it_knows(grade, tmp_path):
    results = tmp_path / "results.json"
    asked = ["ben_0012345.json", "--metadata", "submission_metadata.json", "--results", results]
    assert grade(*asked)[0] == 1
    told = json.loads(results.read_text())["tests"][0]["output"]
    assert "Gradescope knows you as ben.okri@example.org, but these exercises were made for 0012345" in told, told
    assert grade(*asked, "--roster", "moodle_gradebook.csv", "--set", "?set=longest_log+lying_disks")[0] == 0
    scores = {test["name"]: test["score"] for test in json.loads(results.read_text())["tests"]}
    assert scores == {"longest_log": 1, "lying_disks": 0}, scores


def test_gradescope_counts_an_exercise_of_a_group_once(grade, tmp_path):
    """The fields are those of "Submission Metadata" in Gradescope's documentation of autograders."""
    users = [{"email": ADA, "id": 1, "name": "Ada"}, {"email": "soneill@example.org", "id": 2, "name": "Siobhán"}]
    metadata, results = write("metadata.json", json.dumps({"users": users})), tmp_path / "results.json"
    grade("ada.json", "siobhan_types_her_email.json", "--set", WEEK, "--metadata", metadata, "--results", results)
    scores = [(test["name"], test["score"]) for test in json.loads(results.read_text())["tests"]]
    assert scores == [("four_servers", 1), ("longest_log", 1), ("split_vote", 1)], scores


def test_only_the_set_counts(grade, table):
    for given in (WEEK, write("week.txt", f"Dear class,\r\nhere it is: <{WEEK}>\r\n".encode("utf-16"))):
        rows = table(ALL_27, "--set", given)
        assert rows[0][1:5] == ["longest_log", "split_vote", "four_servers", "solved"], rows[0]
        assert [row[4] for row in rows[1:]] == ["3"], rows
    rows = table("ada.json", "--roster", "canvas.csv", "--set", "?set=longest_log+stale_read")
    assert rows[2][-5] == "2" and row_of(rows, "Lovelace")["stale_read"] == row_of(rows, "Okri")["longest_log"] == "0"
    status, _, err = grade("ada.json", "--set", "?set=longest_lgo")
    assert status == 2 and 'did you mean "longest_log"' in err, err


def test_a_set_may_use_either_name_of_an_exercise(table):
    for name in ("generous_voter", "leaders_of_one_term"):
        assert [row[1] for row in table(ALL_27, "--set", f"?set={name}")] == [name, "1"]


def test_canvas_takes_the_table(table):
    rows = table("ada.json", "--roster", "canvas.csv", "--set", WEEK, "--column", "Week 3 Raft", "--zero-missing")
    grades = imported_by_canvas(rows)
    assert grades["Week 3 Raft (90344)"] == {"8812": "0", "8813": "3", "8814": "0", "8815": "0", "8816": "0",
                                             "8817": "0", "8999": ""}, grades
    assert [cell for cell in rows[1] if cell] == ["Manual Posting"]


def test_a_second_import_into_canvas_keeps_what_was_entered_since_the_export(grade, tmp_path):
    export = write("export.csv", "Student,ID,SIS Login ID,Section,Notes,Quiz (6),Week 3 (7),Exam (8),Override Score\n"
                   f"Points Possible,,,,,10,6,50,\nAda,1,{ADA},A,,8,,,\nBen,2,0012345,A,ill,9,,,\n")
    first, second = tmp_path / "first.csv", tmp_path / "second.csv"
    assert grade("ada.json", "--roster", export, "--set", WEEK, "--zero-missing", "--out", first)[0] == 0
    assert imported_by_canvas(rows_in(first.read_text())) == {"Week 3 (7)": {"1": "6", "2": "0"}}
    assert row_of(rows_in((tmp_path / "first.details.csv").read_text()), "Ben")["remarks"] == "No submission"
    for roster in (export, first):
        assert grade("ada.json", "ben_0012345.json", "--roster", roster, "--set", WEEK, "--out", second)[0] == 0
        assert imported_by_canvas(rows_in(second.read_text())) == {"Week 3 (7)": {"1": "6", "2": "4"}}


def test_a_second_import_of_a_worksheet_needs_a_new_export(grade):
    def graded(text, *submissions):
        return grade(*submissions, "--roster", write("roster.csv", text), "--set", WEEK, "--zero-missing", "--out",
                     "csv")[1:]

    sheet = "Identifier,ID number,Grade,Maximum Grade,Last modified (grade)\nParticipant 7,0012345,{},3.00,{}\n"
    saved, err = graded(sheet.format("", "-"), "ada.json")
    assert imported_by_worksheet(rows_in(saved)) == {"7": "0"} and "new export" not in err, err
    out, err = graded(saved, "ada.json", "ben_0012345.json")
    assert imported_by_worksheet(rows_in(out), last_graded="Monday") == {} and "grade with a new export" in err, err
    out, err = graded(sheet.format("0.00", "Monday"), "ada.json", "ben_0012345.json")
    assert imported_by_worksheet(rows_in(out), last_graded="Monday") == {"7": "2"} and "new export" not in err, err


def test_earlier_remarks_stay(grade):
    def graded(text):
        return grade("ada.json", "--roster", write("roster.csv", text), "--out", "csv")[1:]

    saved, _ = graded(f"Name,Email\nAda,{ADA}\nBen,ben@example.org\n")
    assert graded(saved)[0] == saved
    noted, _ = graded(saved.replace("No submission", "has an extension"))
    assert noted == saved.replace("No submission", '"No submission; earlier: has an extension"')
    assert graded(noted)[0] == noted


@pytest.mark.parametrize("before, after", [("```csv\n", "```\n"), ("Our class:\n\n~~~\n", " ~~~"), ("", "```")])
def test_a_markdown_fence_is_not_a_student(table, before, after):
    roster = f"Name;Email\nAda;{ADA}\n"
    assert table("ada.json", "--roster", write("fenced.csv", before + roster + after)) == \
        table("ada.json", "--roster", write("plain.csv", roster))


def test_text_after_a_fenced_roster_is_refused(grade):
    status, _, err = grade("ada.json", "--roster", write("fenced.csv", f"```\nName,Email\nAda,{ADA}\n```\nThanks!\n"))
    assert status == 2 and "text after its closing Markdown fence" in err, err


def test_canvas_keeps_excused_students(grade):
    """lib/gradebook_exporter.rb writes EX and N/A, and can give each name a column. The import reads no tabs."""
    roster = write("canvas.txt", "LastName\tFirstName\tID\tSIS Login ID\tSection\tWeek 3 (7)\n"
                   f"    Points Possible\t\t\t\t\t6.00\nLovelace\tAda\t1\t{ADA}\tA\t\n"
                   "Okri\tBen\t2\tbokri\tA\tEX\nAbe\tKim\t3\tkabe\tA\tN/A\n")
    _, out, err = grade("ada.json", "--roster", roster, "--set", WEEK, "--out", "csv")
    assert "\t" not in out, out
    assert imported_by_canvas(rows_in(out)) == {"Week 3 (7)": {"1": "6"}}, out
    assert "Excused students get no grade: Ben Okri and Kim Abe." in err, err


def test_a_title_without_a_column_is_told(grade):
    _, out, err = grade("ada.json", "--roster", "canvas.csv", "--set", f"(see {WEEK}+(Raft))", "--out", "csv")
    rows = rows_in(out)
    assert row_of(rows, "Lovelace")["Week 3 (Raft)"] == row_of(rows, "Points Possible")["Week 3 (Raft)"] == "3", out
    assert "That column is new. To fill an existing one, choose it with --column: Homework 1, Week 3 Raft." in err, err


def test_names_and_ids_are_not_offered_as_grade_columns(grade, tmp_path):
    roster = tmp_path / "names.csv"
    roster.write_text("Name;E-Mail\nAda;ada@uni.edu\n")
    asked = ["ada.json", "--roster", roster, "--set", WEEK, "--out", "csv"]
    err = grade(*asked)[2]
    assert "The column" in err and "E-Mail" not in err, err
    assert 'no column "Quiz", only names and ids' in grade(*asked, "--column", "Quiz")[2]


def test_grades_are_scaled_to_the_column(grade, table):
    asked = ["ada.json", "--roster", "canvas.csv", "--set", WEEK.replace("elections", "stale_read"), "--column"]
    assert row_of(table(*asked, "week 3 raft"), "Lovelace")["Week 3 Raft (90344)"] == "2.25"
    assert row_of(table(*asked, "Week 3 Raft", "--points", 10), "Lovelace")["Week 3 Raft (90344)"] == "7.50"
    assert row_of(table(*asked, "Week 3 Raft", "--points", 2.4), "Lovelace")["Week 3 Raft (90344)"] == "1.80"
    assert "kept for 5 students without a submission" in grade(*asked, "Homework 1", "--out", "csv")[2]
    status, _, err = grade(*asked, "Week 3 Rfat", "--out", "csv")
    assert status == 2 and "it has: Homework 1, Week 3 Raft" in err, err


def test_moodle_takes_the_gradebook(table):
    rows = table("ada.json", "--roster", "moodle_gradebook.csv", "--set", WEEK, "--column", "Week 3 Raft",
                 "--points", 3)
    assert imported_by_moodle(rows, "Assignment: Week 3 Raft (Real)")["0012002"] == "3"
    assert set(imported_by_moodle(rows, "Course total (Real)").values()) == {"-"}


def test_moodle_with_feedback_and_semicolons(table):
    roster = write("moodle.csv", "First name;Last name;ID number;Assignment: Week 3 (Real);"
                   "Assignment: Week 3 (Percentage);Assignment: Week 3 (Feedback)\nBen;Okri;0012345;-;-;\n")
    rows = table("ben_0012345.json", "--roster", roster, "--set", WEEK, "--points", 10)
    assert imported_by_moodle(rows, "Assignment: Week 3 (Real)") == {"0012345": "6.67"}, rows
    german = write("de.csv", "Vorname;Nachname;ID-Nummer;Aufgabe: Week 3 (Punkte);Aufgabe: Week 3 (Feedback)\n"
                   "Ben;Okri;0012345;-;\n")
    assert table("ben_0012345.json", "--roster", german, "--set", WEEK, "--points", 10)[1][3] == "6,67"


def test_moodle_takes_the_worksheet(table):
    saved = write("excel.csv", "Identifier;Email address;Grade;Maximum Grade;Last modified (grade)\n"
                  f"Participant 7;{ADA};;3.00;-\n")
    assert imported_by_worksheet(table("ada.json", "--roster", saved, "--set", "?set=longest_log+stale_read")) == \
        {"7": "1.50"}
    grades = imported_by_worksheet(table("ada.json", "--roster", "moodle_worksheet.csv", "--set", WEEK,
                                         "--zero-missing"))
    assert (grades["4471124"], grades["4471125"]) == ("3", "0"), grades


def test_blackboard_takes_the_table(grade, tmp_path):
    lines = [["Last Name", "First Name", "Username", "Student ID", "Week 3 [Total Pts: 6 Score] |4711"],
             ["Lovelace", "Ada", "ada", "0012002", "Needs Grading"], ["Okri", "Ben", "bokri", "0012345", ""]]
    roster = write("gc.xls", "".join("\t".join(f'"{c}"' for c in line) + "\r\n" for line in lines).encode("utf-16"))
    status, _, err = grade("blackboard.zip", "--roster", roster, "--set", WEEK, "--out", tmp_path / "grades.csv")
    assert status == 0, err
    grades = imported_by_blackboard((tmp_path / "grades.csv").read_text(encoding="utf-8-sig"))
    assert grades["ada"] == "6" and grades["bokri"] != "0", grades
    details = rows_in((tmp_path / "grades.details.csv").read_text(encoding="utf-8-sig"))
    assert row_of(details, "Lovelace")["remarks"] == f"submitted as {ADA}, which is not on the roster; counted " \
        "because the LMS names this student"


def test_blackboard_gets_no_other_grades(table):
    roster = write("gc.csv", "Last Name,First Name,Quiz [Total Pts: 9 Score] |1,Username,"
                   "Week 3 [Total Pts: 6 Score] |2,Exam [Total Pts: 50 Score] |3\nOkri,Ben,8,0012345,,\n")
    assert table("ben_0012345.json", "--roster", roster, "--set", WEEK)[1] == ["Okri", "Ben", "0012345", "4"]


def test_blackboard_in_another_language(grade):
    roster = write("gc.csv", "Apellidos,Nombre,Nombre de usuario,ID de estudiante,"
                   "Week 3 [Puntos totales: 9 Puntuación] |4711\nOkri,Ben,bokri,0012345,\n")
    out = grade("ben_0012345.json", "--roster", roster, "--set", WEEK, "--out", "csv")[1]
    assert imported_by_blackboard(out) == {"bokri": "6"}, out


def test_brightspace_takes_the_table(grade, table):
    asked = ["ben_0012345.json", "--roster", "brightspace_orgid.csv", "--set", "?set=longest_log"]
    assert imported_by_brightspace(table(*asked, "--column", "Week 3 Raft"))["#0012345"] == "3"
    grades = imported_by_brightspace(table(*asked, "--zero-missing"))
    assert (grades["#0012345"], grades["#0012002"]) == ("1", "0"), grades
    assert "submitted as" not in grade(*asked, "--out", "csv")[2], "Ben typed the id as he knows it"


def test_links_in_the_comments_of_brightspace(table):
    texts = (text_of("word.rtf"), (ALL_27.parent / "links.json").read_text(encoding="utf-8"))
    links = ["https://raft.example/" + re.search(r"#h=[\w-]+", text)[0] for text in texts]
    page = write("index.html", "<html>" + "".join(f"<p>{link}</p>" for link in links) + "</html>")
    alone = [table(write("link.txt", link))[1][0] for link in links]
    assert [row[0] for row in table(page)[1:]] == sorted(set(alone)) and alone[0] != alone[1], alone


def test_a_changed_file_tells_no_number(grade, table):
    status, _, err = grade("edited.json")
    assert status == 1 and err == "edited.json: it was changed after it was made\n", err
    assert "was changed" in row_of(table("edited.json", "--roster", "canvas.csv"), "8812")["remarks"]


def test_a_file_in_the_folder_of_another(table):
    rows = table("same_file_two_folders.zip", "--roster", "moodle_gradebook.csv", "--set", WEEK, "--points", 3)
    ada, ben = row_of(rows, "Lovelace"), row_of(rows, "Okri")
    assert (ada["solved"], ben["solved"]) == ("3", "0")
    assert ada["remarks"] == ben["remarks"] == f"the file of Ben Okri is the work of Ada Lovelace ({ADA})", ben


def test_a_shared_link_has_no_work(grade):
    assert 'this link is not a submission. To get one, press "Submit"' in grade("share_link.txt")[2]


def test_receipts_of_blackboard_are_left_out(grade):
    status, out, err = grade("blackboard.zip", "--roster", "moodle_gradebook.csv", "--set", WEEK, "--points", 3,
                             "--out", "csv")
    assert status == 0 and ".txt" not in err and row_of(rows_in(out), "Siobhán")["remarks"] == "No submission", err


def test_work_is_found_in_documents_and_mails(grade, table, tmp_path):
    link = re.search(r'http[^"]*', text_of("word.rtf"))[0]
    wanted = table(write("link.txt", link))
    assert wanted[1][0] == "0012345"
    with zipfile.ZipFile(tmp_path / "writer.odt", "w") as document:
        document.writestr("mimetype", "application/vnd.oasis.opendocument.text")
        document.writestr("content.xml", f"<text:p>{link[:90]}<text:span>{link[90:]}</text:span></text:p>")
    mail = b"Content-Transfer-Encoding: quoted-printable\n\n" + quopri.encodestring(f"Grüße\n{link}\n".encode())
    for file in ("week_3_ben.docx", "word.rtf", tmp_path / "writer.odt", write("mail.eml", mail),
                 write("text.html", f'<style>p {{}}</style><p><a href="{link}">{link[:60]}…</a></p>'),
                 write("okriben_8814_link.html", f'<head><meta http-equiv="Refresh" content="0; url={link}"></head>'),
                 write("ansi.txt", f"Grüße {link}".encode("cp1252")),
                 write("safe.txt", "https://safe.example/?url=" + link.replace("#h=", "%23h%3D") + "&data=1")):
        assert table(file) == wanted, file
    pasted = "{\\rtf1{\\fonttbl{\\f0 Menlo;}}\\f0 " + re.sub(r"([{}\n])", r"\\\1", text_of("ada.json")) + "}"
    assert table(write("pasted.rtf", pasted)) == table("ada.json")
    assert "is a document, not a submission" in grade(write("essay.rtf", "{\\rtf1 I did it.}"))[2]


def mail_of(text, encoding="base64"):
    mail = email.message.EmailMessage()
    mail["From"] = "ben@example.org"
    mail.set_content(text, cte=encoding)
    return mail


@pytest.mark.parametrize("encoding", ["base64", "quoted-printable", "8bit"])
def test_work_is_found_in_each_part_of_a_mail(grade, encoding):
    def grades(file):
        status, out, err = grade(file, "--out", "csv")
        assert (status, err) == (0, ""), out + err
        return rows_in(out)

    link = re.search(r'http[^"]*', text_of("word.rtf"))[0]
    body = mail_of(f"Grüße\n{link}\n", encoding)
    body.add_attachment(b"%PDF", "application", "pdf", filename="notes.pdf")
    html = mail_of(link[:90], encoding)
    html.add_alternative(f'<p><a href="{link}">my work</a></p>', "html", cte=encoding)
    forwarded = mail_of("See below.")
    forwarded.add_attachment(body)
    document = mail_of(f"> Do this: {WEEK}", encoding)
    document.add_attachment((FILES / "week_3_ben.docx").read_bytes(), "application", "zip", filename="Übung.docx")
    wanted = grades(write("link.txt", link))
    for mail in (body, html, forwarded, document):
        assert grades(write("mail.eml", bytes(mail))) == wanted, mail
    capitals = bytes(body).replace(encoding.encode(), encoding.title().encode()).replace(b"\n", b"\r\n")
    assert grades(write("mail.eml", capitals)) == wanted
    attached = mail_of(f"> Do this: {WEEK}", encoding)
    attached.add_attachment(text_of("ada.json"), cte=encoding, filename="ada.json")
    pasted = mail_of(text_of("ada.json"), encoding)
    pasted.add_alternative(f'<pre>{text_of("ada.json")}</pre>', "html", cte=encoding)
    for mail in (attached, pasted):
        assert grades(write("mail.eml", bytes(mail))) == grades("ada.json"), mail
    assert "is an email without a submission" in grade(write("mail.eml", bytes(mail_of("Done.", encoding))))[2]


@pytest.mark.parametrize("markup", [
    '<w:hyperlink r:id="rId4" w:anchor="{}"><w:r><w:t>my work</w:t></w:r></w:hyperlink>',
    '<w:fldSimple w:instr="HYPERLINK &quot;https://raft.example/&quot; \\l &quot;{}&quot;"></w:fldSimple>',
    '<w:r><w:instrText>HYPERLINK "https://raft.example/" \\l "{}"</w:instrText></w:r>'])
def test_word_stores_the_fragment_of_a_link_apart(table, tmp_path, markup):
    link = re.search(r'http[^"]*', text_of("word.rtf"))[0]
    with zipfile.ZipFile(tmp_path / "work.docx", "w") as document:
        document.writestr("[Content_Types].xml", "<Types/>")
        document.writestr("word/document.xml", f"<w:p>{markup.format(link.split('#')[1])}</w:p>")
    assert table(tmp_path / "work.docx") == table(write("link.txt", link))


@pytest.mark.parametrize("name, other", [
    ("김 민수", "기 민수"), ("ヤマダ ポール", "ヤマタ ホール"), ("أحمد علي", "احمد علي")])
def test_a_folder_may_have_a_decomposed_name(table, tmp_path, name, other):
    with zipfile.ZipFile(tmp_path / "all.zip", "w") as archive:
        archive.writestr(unicodedata.normalize("NFD", name) + "_77_assignsubmission_file_/a.json", text_of("ada.json"))
    rows = table(tmp_path / "all.zip", "--roster", write("course.csv", f"Name,Login\n{name},one\n{other},two\n"))
    assert [row[-1] == "No submission" for row in rows[1:3]] == [False, True], rows


def test_windows_1252_is_read_and_said(grade):
    roster = write("excel.csv", text_of("canvas.csv").encode("cp1252"))
    status, out, err = grade("ada.json", "--roster", roster, "--out", "csv")
    assert status == 0 and "read as Windows-1252" in err and row_of(rows_in(out), "Siobhán")["solved"] == "0", err


@pytest.mark.parametrize("name, encoding", [
    ("王小明", "gbk"), ("王", "gbk"), ("陳大文", "big5"), ("山田", "shift_jis"), ("김민준", "euc_kr"), ("Иван", "cp1251"),
    ("Łukasz", "cp1250"), ("Νίκος", "cp1253")])
def test_a_roster_in_another_code_page_is_refused(grade, name, encoding):
    roster = write("other.csv", f"Student,ID,SIS Login ID,Section\nAda,1,ada,A\n{name},2,x,A\n".encode(encoding))
    status, out, err = grade("ada.json", "--roster", roster, "--out", "csv")
    assert (status, out) == (2, "") and "other.csv:3: expected UTF-8" in err, err


def test_own_exercises_are_not_graded_without_their_files(grade, tmp_path):
    status, out, err = grade("own_quiz.json", "--out", tmp_path / "grades.csv")
    assert (status, out) == (2, "") and "--set" in err and '"quiz"' in err, err
    assert not (tmp_path / "grades.csv").exists()
    assert grade("own_quiz.json", "--set", WEEK)[0] == 0, "an assignment leaves other exercises out"


def test_an_id_that_two_rows_have(table):
    rows = table("ben_0012345.json", "--roster", "two_with_one_id.csv")
    kim, ben = row_of(rows, "Abe"), row_of(rows, "Okri")
    assert kim["solved"] == "0" and int(ben["solved"]) > 0
    assert kim["remarks"] == ben["remarks"] and "its work is counted for Okri, Ben" in ben["remarks"], ben


def test_columns_are_found_by_their_ids(grade, table):
    rosters = ["moodle_de.csv", "brightspace_orgid.csv",
               write("title.csv", "CS 440, autumn\n\nExported;today\nWer;Kennung;Gruppe;Raum\nBen;12345;1;A\n"),
               write("separator.csv", 'sep=|\r\nStudent ID|Name\r\n="0012345"|Ben\r\n'),
               write("bare.csv", "0012002\n0012345\n")]
    for roster in rosters:
        status, out, err = grade("ben_0012345.json", "--roster", roster, "--out", "json")
        assert status == 0 and json.loads(out)["grades"][0]["solved"], (roster, out, err)
    moved = write("moved.csv", "ID,Student,SIS User ID,Week 3 (7)\n,Points Possible,,6\n1, Ben  Okri,0012345,\n")
    assert table("ben_0012345.json", "--roster", moved, "--set", WEEK)[2][3] == "4"
    assert row_of(table("ada.json", "--roster", "classroom50.csv"), "ada-gh")["solved"] == "0"
    assert "save the table as CSV" in grade("ada.json", "--roster", "blackboard.zip")[2]


@pytest.mark.parametrize("label, maximum, two_thirds", [
    ("Points\u00a0Possible", "30", "20"), ("\u00a0 points  possible\u200b", "30.", "20"),
    ("Points Possible", "3E+01", "20"), ("Points Possible", "1,50e1", "10"), ("Points Possible", "3E-01", "0.20"),
    ("Points Possible", "3,000.00", "2000"), ("Points Possible", ".3", "0.20")])
def test_the_maximum_is_read_as_spreadsheets_write_it(table, label, maximum, two_thirds):
    roster = write("roster.csv", f'Student,SIS User ID,Week 3 (7)\n{label},,"{maximum}"\nBen Okri,0012345,\n')
    assert table("ben_0012345.json", "--roster", roster, "--set", WEEK)[2][2] == two_thirds


def test_the_folder_of_exercises_may_contain_other_files(grade, tmp_path):
    assets = FILES.parents[2] / "assets"
    write("scenario.json", (assets / "scenarios/split_vote.json").read_bytes())
    write("submission.json", text_of("ada.json"))
    write("package.json", {"name": "course"})
    write("mine.JSON", (assets / "exercises/split_vote.json").read_bytes())
    status, _, err = grade("ada.json", "--exercises", tmp_path, "--set", "?set=mine+longest_log")
    assert status == 0 and err.count("skipped") == 1 and "package.json, which is not an exercise" in err, err
    write("broken.json", {"exercise": 1})
    status, _, err = grade("ada.json", "--exercises", tmp_path)
    assert status == 2 and "broken.json:1:" in err, err
