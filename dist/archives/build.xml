<?xml version="1.0" encoding="UTF-8"?>
<!-- Packs the archives, as docs/install.md describes them. Maven runs this file, and gives it its properties. -->
<project default="archives" xmlns:if="ant:if">
  <!-- A regular expression for the platforms that get an archive. -->
  <property name="archives.platforms" value=".*"/>
  <property name="checkout" location="../.."/>
  <property name="all.jar" location="${checkout}/config-cli/target/revtree.jar"/>
  <property name="name" value="revtree-${project.version}"/>
  <selector id="scripts">
    <or>
      <filename regex="^dist.deploy.(revtree|ready|backup)$"/>
      <and>
        <filename name="share/**"/>
        <type type="file"/>
        <containsregexp expression="^#!/"/>
      </and>
    </or>
  </selector>
  <property name="stage" location="${project.build.directory}/stage"/>

  <!-- All files get the time of the build's jars, so that the same sources give the same archives. -->
  <property name="time" value="${project.build.outputTimestamp}"/>
  <presetdef name="fix-times">
    <touch datetime="${time}" pattern="yyyy-MM-dd'T'HH:mm:ssX"/>
  </presetdef>
  <presetdef name="pack">
    <zip modificationtime="${time}" encoding="UTF-8" whenempty="fail"/>
  </presetdef>

  <target name="common">
    <delete dir="${stage}"/>
    <delete>
      <fileset dir="${project.build.directory}" includes="revtree-*"/>
    </delete>
    <copy todir="${stage}/common">
      <fileset dir="${checkout}" includes="LICENSE *.md docs/** examples/** dist/deploy/** integration-tests/releases/README.md"
               excludes="**/target/** **/.env"/>
    </copy>
    <copy todir="${stage}/common/share/ansible">
      <fileset dir="${checkout}/dist/ansible" excludes="**/__pycache__/**"/>
    </copy>
    <replace file="${stage}/common/dist/deploy/Dockerfile" token="COPY config-cli/target/revtree.jar" value="COPY lib"
             failOnNoReplacements="true"/>
    <copy todir="${stage}/common/completions">
      <fileset dir="${checkout}/config-cli/src/main/resources/io/revtree/cli/completion"/>
      <firstmatchmapper>
        <globmapper from="*.zsh" to="_revtree"/>
        <globmapper from="completion.*" to="revtree.*"/>
      </firstmatchmapper>
    </copy>
    <unzip src="${all.jar}" dest="${stage}/common/licenses">
      <patternset includes="META-INF/*LICENSE* META-INF/NOTICE* META-INF/THIRD-PARTY.txt **/page/*/LICENSE"/>
      <firstmatchmapper>
        <regexpmapper from="([a-z]+)/LICENSE$" to="\1-LICENSE" handledirsep="true"/>
        <flattenmapper/>
      </firstmatchmapper>
    </unzip>

    <!-- protoc looks for its standard imports in a folder beside it. -->
    <unzip src="${all.jar}" dest="${stage}/common/lib/include">
      <patternset includes="google/protobuf/*.proto"/>
    </unzip>

    <!-- The jar is not compressed: an archive compresses its classes together, to two thirds of their size in a compressed jar. -->
    <!-- Unused classes stay: stores and codecs are loaded by reflection, so a mistake would show only at run time. -->
    <unzip src="${all.jar}" dest="${stage}">
      <patternset includes="META-INF/MANIFEST.MF"/>
    </unzip>
    <manifest file="${stage}/META-INF/MANIFEST.MF" mode="update">
      <attribute name="Class-Path" value="native.jar"/>
    </manifest>
    <pack destfile="${stage}/common/lib/revtree.jar" compress="false">
      <fileset dir="${stage}" includes="META-INF/MANIFEST.MF"/>
      <zipfileset src="${all.jar}" excludes="META-INF/MANIFEST.MF **/*.so **/*.dll **/*.dylib **/*.jnilib **/*.exe"/>
    </pack>
    <fix-times>
      <fileset dir="${stage}/common"/>
    </fix-times>
  </target>

  <macrodef name="if-wanted">
    <attribute name="platform"/>
    <element name="tasks" implicit="true"/>
    <sequential>
      <condition property="wanted.@{platform}">
        <matches string="@{platform}" pattern="${archives.platforms}"/>
      </condition>
      <sequential if:set="wanted.@{platform}">
        <tasks/>
      </sequential>
    </sequential>
  </macrodef>

  <!-- Collects the native code of one platform. RocksDB, zstd and protoc each have their own name for it. -->
  <macrodef name="native">
    <attribute name="platform"/>
    <attribute name="rocksdb"/>
    <attribute name="zstd"/>
    <attribute name="protoc"/>
    <attribute name="suffix" default=""/>
    <sequential>
      <copy file="${project.build.directory}/protoc/protoc-${version.protobuf}-@{protoc}.exe"
            tofile="${stage}/@{platform}/lib/protoc@{suffix}"/>
      <pack destfile="${stage}/@{platform}/lib/native.jar">
        <zipfileset src="${all.jar}" includes="librocksdbjni-@{rocksdb}.* @{zstd}/libzstd-jni-*"/>
      </pack>
    </sequential>
  </macrodef>

  <macrodef name="unix">
    <attribute name="platform"/>
    <attribute name="rocksdb"/>
    <attribute name="zstd"/>
    <attribute name="protoc"/>
    <sequential>
      <if-wanted platform="@{platform}">
        <native platform="@{platform}" rocksdb="@{rocksdb}" zstd="@{zstd}" protoc="@{protoc}"/>
        <copy todir="${stage}/@{platform}">
          <fileset dir="." includes="bin/revtree lib/launch.sh"/>
        </copy>
        <fixcrlf srcdir="${stage}/@{platform}" includes="bin/revtree lib/launch.sh" eol="lf"/>
        <fix-times>
          <fileset dir="${stage}/@{platform}"/>
        </fix-times>
        <tar destfile="${project.build.directory}/${name}-@{platform}.tar.gz" compression="gzip" longfile="posix">
          <tarfileset dir="${stage}/@{platform}" prefix="${name}" includes="bin/revtree lib/protoc" filemode="755"/>
          <tarfileset dir="${stage}/@{platform}" prefix="${name}" includes="lib/launch.sh lib/native.jar"/>
          <tarfileset dir="${stage}/common" prefix="${name}" filemode="755">
            <selector refid="scripts"/>
          </tarfileset>
          <tarfileset dir="${stage}/common" prefix="${name}">
            <not>
              <selector refid="scripts"/>
            </not>
            <type type="file"/>
          </tarfileset>
        </tar>
      </if-wanted>
    </sequential>
  </macrodef>

  <target name="archives" depends="common">
    <parallel threadsPerProcessor="1">
      <unix platform="linux-x86_64" rocksdb="linux64" zstd="linux/amd64" protoc="linux-x86_64"/>
      <unix platform="linux-aarch64" rocksdb="linux-aarch64" zstd="linux/aarch64" protoc="linux-aarch_64"/>
      <unix platform="macos-x86_64" rocksdb="osx-x86_64" zstd="darwin/x86_64" protoc="osx-x86_64"/>
      <unix platform="macos-aarch64" rocksdb="osx-arm64" zstd="darwin/aarch64" protoc="osx-aarch_64"/>
      <if-wanted platform="windows-x86_64">
        <native platform="windows-x86_64" rocksdb="win64" zstd="win/amd64" protoc="windows-x86_64" suffix=".exe"/>
        <fixcrlf srcdir="." includes="bin/revtree.cmd" destdir="${stage}/windows-x86_64" eol="crlf"/>
        <pack destfile="${project.build.directory}/${name}-windows-x86_64.zip">
          <zipfileset dir="${stage}/windows-x86_64" prefix="${name}"/>
          <zipfileset dir="${stage}/common" prefix="${name}"/>
        </pack>
      </if-wanted>
    </parallel>
    <delete dir="${stage}"/>
  </target>
</project>
